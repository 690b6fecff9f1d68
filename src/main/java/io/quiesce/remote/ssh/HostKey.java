package io.quiesce.remote.ssh;

import java.util.Base64;
import org.apache.commons.codec.digest.DigestUtils;

/** The public key of a server or of its authority, in Base64 as known_hosts has it. */
public record HostKey(String type, String encoded) {

    HostKey(String type, byte[] blob) {
        this(type, Base64.getEncoder().encodeToString(blob));
    }

    /** {@code SHA256:…}, as OpenSSH prints it. */
    public String fingerprint() {
        byte[] hash = DigestUtils.getSha256Digest().digest(Base64.getDecoder().decode(encoded));
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash);
    }
}
