package io.quiesce.remote.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.SshOptions;
import io.quiesce.remote.ssh.KnownHosts.HostKeyVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the key of one server for one connection, and remembers why it was refused.
 *
 * <p>As with ssh, if a certificate is invalid or untrusted, the plain key inside it is checked instead.
 */
public final class HostKeyCheck implements HostKeyVerifier {

    private static final int SSH_PORT = 22;
    private static final long HOST_CERTIFICATE = 2;

    /** Signatures with SHA-1, which OpenSSH does not accept from an authority. */
    private static final List<String> WEAK_SIGNATURES = List.of("ssh-rsa", "ssh-dss");

    private final String server;
    private final String host;
    private final int port;
    private final List<Path> files;
    private final KnownHosts known;
    private volatile @Nullable NotStarted refusal;
    private volatile @Nullable HostKey unknownKey;

    /**
     * @param server its name in messages
     * @throws IOException if a known_hosts file cannot be read
     */
    public HostKeyCheck(String server, String host, int port, SshOptions options, KnownHostsFiles cache)
            throws IOException {
        this.server = server;
        this.host = options.hostKeyAlias().orElse(host).toLowerCase(Locale.ROOT);
        this.port = options.hostKeyAlias().isPresent() ? SSH_PORT : port;
        this.files = options.knownHosts();
        this.known = cache.hosts(files);
    }

    /** Why the key was refused; null if it was not. */
    public @Nullable NotStarted refusal() {
        return refusal;
    }

    /** The key, if it was refused for being unknown. */
    public Optional<HostKeyScan.Unknown> unknown(boolean isJumpHost) {
        return Optional.ofNullable(unknownKey)
                .map(key ->
                        new HostKeyScan.Unknown(server, KnownHosts.name(host, port), files.get(0), key, isJumpHost));
    }

    @Override
    public boolean verify(String hostname, int hostPort, PublicKey key) {
        HostKey plain = hostKey(key instanceof Certificate<?> certificate ? certificate.getKey() : key);
        String shown = "the %s key %s".formatted(plain.type(), plain.fingerprint());
        HostKeyVerdict verdict = known.check(host, port, plain);
        if (key instanceof Certificate<?> certificate && !known.isRevoked(host, port, plain)) {
            HostKey authority = new HostKey("", certificate.getSignatureKey());
            if (known.isRevoked(host, port, authority)) {
                return changed("%s from the authority %s, which %s says is revoked"
                        .formatted(shown, authority.fingerprint(), fileNames()));
            }
            Optional<String> flaw = known.isAuthority(host, port, authority)
                    ? flaw(certificate)
                    : Optional.of("no @cert-authority line for this host has its authority " + authority.fingerprint());
            if (flaw.isEmpty()) {
                return true;
            }
            shown += " in an invalid certificate (%s)".formatted(flaw.get());
        }
        if (verdict instanceof HostKeyVerdict.KeyChanged other) {
            return changed(
                    other.revoked()
                            ? "%s, which %s says is revoked".formatted(shown, fileNames())
                            : "%s, but %s knows it by %s"
                                    .formatted(shown, fileNames(), String.join(", ", other.expected())));
        }
        if (verdict instanceof HostKeyVerdict.KeyUnknown unknown) {
            String uncertified = unknown.authorities().isEmpty() || key instanceof Certificate<?>
                    ? ""
                    : " (it shows no certificate, so the @cert-authority in line %d does not help)"
                            .formatted(unknown.authorities().get(0));
            unknownKey = plain;
            refusal = new NotStarted(
                    Reason.HOST_KEY_UNKNOWN,
                    "the host key of %s is unknown: it shows %s, and %s has no key for %s%s; nothing was sent"
                            .formatted(server, shown, fileNames(), KnownHosts.name(host, port), uncertified));
        }
        return verdict instanceof HostKeyVerdict.KeyTrusted;
    }

    private boolean changed(String shown) {
        refusal = new NotStarted(
                Reason.HOST_KEY_CHANGED,
                "the host key of %s has changed: it shows %s; nothing was sent".formatted(server, shown));
        return false;
    }

    /** sshj checks the principals, the dates and the signature, and nothing else. */
    private Optional<String> flaw(Certificate<?> certificate) {
        if (certificate.getType() != HOST_CERTIFICATE) {
            return Optional.of("it is a user's certificate");
        }
        if (!certificate.getCritOptions().isEmpty()) {
            return Optional.of("it has critical options");
        }
        try {
            String signature = new Buffer.PlainBuffer(certificate.getSignature()).readString();
            if (WEAK_SIGNATURES.contains(signature)) {
                return Optional.of("it is signed with " + signature);
            }
            return Optional.ofNullable(KeyType.CertUtils.verifyHostCertificate(blob(certificate), certificate, host))
                    .map(KeyFault::printable);
        } catch (IOException | RuntimeException malformed) {
            return Optional.of("its signature cannot be read");
        }
    }

    /** Names the first file, and those of the others that exist. */
    private String fileNames() {
        return files.stream()
                .filter(file -> file.equals(files.get(0)) || Files.exists(file))
                .map(Path::toString)
                .collect(Collectors.joining(" or "));
    }

    private static HostKey hostKey(PublicKey key) {
        return new HostKey(KeyType.fromKey(key).toString(), blob(key));
    }

    private static byte[] blob(PublicKey key) {
        return new Buffer.PlainBuffer().putPublicKey(key).getCompactData();
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int hostPort) {
        return known.algorithms(host, port);
    }
}
