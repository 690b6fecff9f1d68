package io.quiesce.remote.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;

/** A user's public key or certificate, with its SSH wire encoding. */
final class PublicHalf {

    static final String CERTIFICATE = "-cert-v01@openssh.com";

    private static final Pattern BEFORE_SHA2 = Pattern.compile("OpenSSH_([1-6]\\.|7\\.[01])");
    private static final Pattern BEFORE_SHA2_CERTIFICATES = Pattern.compile("OpenSSH_([1-6]\\.|7\\.[0-7])");

    private final PublicKey key;
    private final byte[] blob;

    PublicHalf(PublicKey key, byte[] blob) {
        this.key = key;
        this.blob = blob;
    }

    static PublicHalf of(PublicKey key) {
        return new PublicHalf(key, new Buffer.PlainBuffer().putPublicKey(key).getCompactData());
    }

    /** Parses the text of a {@code .pub} file. */
    static Optional<PublicHalf> parse(String text) {
        String[] fields = text.strip().split("\\s+");
        try {
            return fields.length < 2
                    ? Optional.empty()
                    : decode(Base64.getDecoder().decode(fields[1]));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    static Optional<PublicHalf> decode(byte[] blob) {
        try {
            return Optional.of(new PublicHalf(new Buffer.PlainBuffer(blob).readPublicKey(), blob));
        } catch (IOException | RuntimeException malformed) {
            return Optional.empty();
        }
    }

    /** The signature algorithms for a type of plain key, the best first. */
    static List<String> signatures(String type) {
        return type.equals("ssh-rsa") ? List.of("rsa-sha2-512", "rsa-sha2-256", type) : List.of(type);
    }

    byte[] blob() {
        return blob;
    }

    Optional<Certificate<?>> certificate() {
        return key instanceof Certificate<?> certificate ? Optional.of(certificate) : Optional.empty();
    }

    /** This key, or the one inside this certificate. */
    PublicHalf plain() {
        return key instanceof Certificate<?> certificate ? of(certificate.getKey()) : this;
    }

    /** Equal for a key and its certificates. */
    String fingerprint() {
        return new HostKey("", plain().blob).fingerprint();
    }

    List<String> signatures() {
        return signatures(KeyType.fromKey(plain().key).toString());
    }

    /** Leaves out those that a server is too old to know: SHA-2 came with OpenSSH 7.2, and for certificates with 7.8. */
    List<String> signaturesFor(String serverVersion) {
        List<String> all = signatures();
        Pattern tooOld = key instanceof Certificate<?> ? BEFORE_SHA2_CERTIFICATES : BEFORE_SHA2;
        return tooOld.matcher(serverVersion).lookingAt() ? all.subList(all.size() - 1, all.size()) : all;
    }

    /** The name under which this key is offered with a signature algorithm. */
    String algorithm(String signature) {
        return key instanceof Certificate<?> ? signature + CERTIFICATE : signature;
    }
}
