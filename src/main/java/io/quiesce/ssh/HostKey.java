package io.quiesce.ssh;

import io.quiesce.basics.Sha256;
import java.util.Arrays;
import java.util.Base64;

/** A key by its type and its encoded form. */
record HostKey(String type, byte[] blob) {

    /** {@code SHA256:…}, as OpenSSH prints it. */
    String fingerprint() {
        byte[] hash = Sha256.newDigest().digest(blob);
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash);
    }

    boolean same(HostKey other) {
        return Arrays.equals(blob, other.blob);
    }
}
