package io.quiesce.remote.ssh.auth;

/** Holds a private key, or can ask for its use. */
interface Signer {

    /** Returns the signature as the protocol has it, beginning with the algorithm's name. */
    byte[] sign(String algorithm, byte[] message) throws UnusableKey;
}
