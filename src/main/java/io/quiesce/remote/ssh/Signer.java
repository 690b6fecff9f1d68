package io.quiesce.remote.ssh;

/** Signs with a private key, directly or through an SSH agent. */
interface Signer {

    /** Returns the signature as the protocol has it, beginning with the algorithm's name. */
    byte[] sign(String algorithm, byte[] message) throws UnusableKeyException;
}
