package io.quiesce.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.ssh.KnownHosts.HostKeyVerdict;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/** Checks the key of one server for one connection, and remembers why it was refused. */
final class HostKeyCheck implements HostKeyVerifier {

    private final Endpoint endpoint;
    private final KnownHosts known;
    private final Path file;
    private volatile @Nullable NotStarted refusal;

    HostKeyCheck(Endpoint endpoint, KnownHosts known, Path file) {
        this.endpoint = endpoint;
        this.known = known;
        this.file = file;
    }

    /** Why the key was refused; null if it was not. */
    @Nullable
    NotStarted refusal() {
        return refusal;
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey key) {
        HostKey shown = hostKey(key);
        HostKeyVerdict verdict = known.check(endpoint.host(), endpoint.port(), shown);
        String shownKey = shown.type() + " key " + shown.fingerprint();
        if (verdict instanceof HostKeyVerdict.KeyChanged changed) {
            refusal = new NotStarted(Reason.HOST_KEY_CHANGED, sentence(changed, shownKey));
        } else if (verdict instanceof HostKeyVerdict.KeyUnknown unknown) {
            refusal = new NotStarted(Reason.HOST_KEY_UNKNOWN, sentence(unknown, shownKey));
        }
        return verdict instanceof HostKeyVerdict.KeyTrusted;
    }

    private String sentence(HostKeyVerdict.KeyChanged changed, String shownKey) {
        String expected = changed.revoked()
                ? "which %s says is revoked".formatted(file)
                : "but %s knows it by %s".formatted(file, String.join(", ", changed.expected()));
        return "the host key of %s has changed: it shows the %s, %s; nothing was sent"
                .formatted(endpoint, shownKey, expected);
    }

    private String sentence(HostKeyVerdict.KeyUnknown unknown, String shownKey) {
        String name = KnownHosts.name(endpoint.host(), endpoint.port());
        String authorities = unknown.authorities().isEmpty()
                ? ""
                : " (certificates are not supported, so its @cert-authority in line %d does not help)"
                        .formatted(unknown.authorities().get(0));
        return "the host key of %s is unknown: it shows the %s, and %s has no key for %s%s; nothing was sent"
                .formatted(endpoint, shownKey, file, name, authorities);
    }

    /** For a certificate, returns the key inside it. People can compare that key and add it to known_hosts. */
    private static HostKey hostKey(PublicKey shown) {
        PublicKey key = shown instanceof Certificate<?> certificate ? certificate.getKey() : shown;
        return new HostKey(
                KeyType.fromKey(key).toString(),
                new Buffer.PlainBuffer().putPublicKey(key).getCompactData());
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        return known.algorithms(endpoint.host(), endpoint.port());
    }
}
