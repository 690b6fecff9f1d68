package io.quiesce.remote.ssh;

import com.hierynomus.sshj.transport.verification.KnownHostMatchers;
import com.hierynomus.sshj.transport.verification.KnownHostMatchers.HostMatcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.schmizz.sshj.common.SSHException;

/**
 * The trusted host keys of {@code known_hosts} files. Immutable and thread-safe.
 *
 * <p>An unreadable line becomes a fault, and the other lines still apply. For a port other than 22, the lines for
 * {@code [host]:port} decide. If there are none, a key listed for the bare name is accepted, as with {@code ssh}. Any
 * other key then counts as unknown, not as changed. A {@code @revoked} key is never accepted. Sources: sshd(8),
 * section SSH_KNOWN_HOSTS FILE FORMAT, and check_host_key in OpenSSH's sshconnect.c.
 */
final class KnownHosts {

    /** The result of checking a server's key against the file. */
    sealed interface HostKeyVerdict {
        record KeyTrusted() implements HostKeyVerdict {}

        /** @param authorities the numbers of the {@code @cert-authority} lines that match the host */
        record KeyUnknown(List<Integer> authorities) implements HostKeyVerdict {}

        /** The host is known by other keys, each as {@code type fingerprint (line n)}; or this key is revoked. */
        record KeyChanged(List<String> expected, boolean revoked) implements HostKeyVerdict {}
    }

    /** A line that cannot be read, by its number from 1. */
    record UnreadableKeyLine(int line, String what) {}

    private enum Marker {
        NONE,
        REVOKED,
        AUTHORITY;

        static Marker of(String word) {
            return switch (word) {
                case "@revoked" -> REVOKED;
                case "@cert-authority" -> AUTHORITY;
                default -> throw new IllegalArgumentException("marker '%s' is not supported".formatted(word));
            };
        }
    }

    private record HostKeyLine(HostKey key, int line, Marker marker) {}

    private record HostsLine(HostMatcher hosts, HostKeyLine entry) {

        /** The matcher of a hashed name is not thread-safe. */
        synchronized boolean matches(String name) {
            try {
                return hosts.match(name);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final List<String> CERTIFIED_TYPES =
            List.of("ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521", "ssh-rsa");

    private final List<HostsLine> lines = new ArrayList<>();
    private final List<UnreadableKeyLine> faults = new ArrayList<>();
    // cached per host, because trying every salt of a large file takes tens of milliseconds
    private final Map<String, List<HostKeyLine>> entriesByHost = new ConcurrentHashMap<>();

    private KnownHosts() {}

    static KnownHosts parse(List<String> lines) {
        KnownHosts hosts = new KnownHosts();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                try {
                    hosts.add(line, i + 1);
                } catch (IllegalArgumentException e) {
                    hosts.faults.add(new UnreadableKeyLine(i + 1, String.valueOf(e.getMessage())));
                }
            }
        }
        return hosts;
    }

    /** Merges several files. Each line keeps its number. */
    static KnownHosts of(List<KnownHosts> files) {
        KnownHosts all = new KnownHosts();
        files.forEach(file -> all.lines.addAll(file.lines));
        return all;
    }

    List<UnreadableKeyLine> faults() {
        return List.copyOf(faults);
    }

    HostKeyVerdict check(String host, int port, HostKey shown) {
        List<HostKeyLine> entries = entries(host, port);
        List<HostKeyLine> proofs =
                entries.stream().filter(e -> e.key().equals(shown)).toList();
        if (has(proofs, Marker.REVOKED)) {
            return new HostKeyVerdict.KeyChanged(List.of(), true);
        }
        if (has(proofs, Marker.NONE)) {
            return new HostKeyVerdict.KeyTrusted();
        }
        List<HostKeyLine> valid = entries(name(host, port)).stream()
                .filter(e -> e.marker() == Marker.NONE)
                .toList();
        if (valid.isEmpty()) {
            return new HostKeyVerdict.KeyUnknown(entries.stream()
                    .filter(e -> e.marker() == Marker.AUTHORITY)
                    .map(HostKeyLine::line)
                    .toList());
        }
        return new HostKeyVerdict.KeyChanged(
                valid.stream()
                        .map(e -> "%s %s (line %d)"
                                .formatted(e.key().type(), e.key().fingerprint(), e.line()))
                        .toList(),
                false);
    }

    boolean isRevoked(String host, int port, HostKey key) {
        return lists(host, port, Marker.REVOKED, key);
    }

    boolean isAuthority(String host, int port, HostKey key) {
        return lists(host, port, Marker.AUTHORITY, key);
    }

    private boolean lists(String host, int port, Marker marker, HostKey key) {
        return entries(host, port).stream()
                .anyMatch(e -> e.marker() == marker && e.key().encoded().equals(key.encoded()));
    }

    /**
     * Returns the host key algorithms to negotiate: those of the host's known keys; empty for an unknown host. If a
     * {@code @cert-authority} line matches, certificate algorithms come first. They are limited to the types of the
     * known keys, if any, so that the plain key can still be accepted if the certificate is invalid.
     */
    List<String> algorithms(String host, int port) {
        List<HostKeyLine> entries = entries(host, port);
        List<String> plain = entries.stream()
                .filter(e -> e.marker() == Marker.NONE)
                .flatMap(e -> PublicHalf.signatures(e.key().type()).stream())
                .distinct()
                .toList();
        if (!has(entries, Marker.AUTHORITY)) {
            return plain;
        }
        Stream<String> certified = plain.isEmpty()
                ? CERTIFIED_TYPES.stream().flatMap(type -> PublicHalf.signatures(type).stream())
                : plain.stream();
        return Stream.concat(certified.map(name -> name + PublicHalf.CERTIFICATE), plain.stream())
                .toList();
    }

    private static boolean has(List<HostKeyLine> entries, Marker marker) {
        return entries.stream().anyMatch(e -> e.marker() == marker);
    }

    /** Returns the name of a server as the file writes it. */
    static String name(String host, int port) {
        return port == 22 ? host : "[" + host + "]:" + port;
    }

    /** Returns the lines for the server's port, or else for its bare name. Lines with a marker apply under either name. */
    private List<HostKeyLine> entries(String host, int port) {
        List<HostKeyLine> own = entries(name(host, port));
        if (port == 22) {
            return own;
        }
        boolean decides = has(own, Marker.NONE);
        Stream<HostKeyLine> bare = entries(host).stream().filter(e -> !decides || e.marker() != Marker.NONE);
        return Stream.concat(own.stream(), bare).toList();
    }

    private List<HostKeyLine> entries(String name) {
        return entriesByHost.computeIfAbsent(name.toLowerCase(Locale.ROOT), this::search);
    }

    private List<HostKeyLine> search(String name) {
        return lines.stream()
                .filter(line -> line.matches(name))
                .map(HostsLine::entry)
                .toList();
    }

    private void add(String line, int number) {
        List<String> fields = new ArrayList<>(List.of(line.split("\\s+")));
        Marker marker = fields.get(0).startsWith("@") ? Marker.of(fields.remove(0)) : Marker.NONE;
        if (fields.size() < 3) {
            throw new IllegalArgumentException("%d fields, expected hosts, key type and key".formatted(fields.size()));
        }
        HostKey key = key(fields.get(1), fields.get(2));
        HostKeyLine entry = new HostKeyLine(marker == Marker.REVOKED ? plain(key) : key, number, marker);
        lines.add(new HostsLine(matcher(fields.get(0)), entry));
    }

    private static HostKey key(String type, String base64) {
        byte[] blob = decoded("key", base64);
        byte[] name = type.getBytes(StandardCharsets.US_ASCII);
        // a key begins with its own type: a four-byte length and the name (RFC 4253, 6.6)
        boolean named = blob.length > 4 + name.length
                && Arrays.equals(blob, 0, 4, new byte[] {0, 0, 0, (byte) name.length}, 0, 4)
                && Arrays.equals(blob, 4, 4 + name.length, name, 0, name.length);
        if (!named) {
            throw new IllegalArgumentException("the key is no %s key".formatted(type));
        }
        return new HostKey(type, blob);
    }

    /** As with ssh, a revoked certificate revokes the key inside it. */
    private static HostKey plain(HostKey key) {
        if (!key.type().endsWith(PublicHalf.CERTIFICATE)) {
            return key;
        }
        PublicHalf certificate = PublicHalf.decode(decoded("key", key.encoded()))
                .orElseThrow(() -> new IllegalArgumentException("the certificate is damaged"));
        return new HostKey(
                key.type().replace(PublicHalf.CERTIFICATE, ""),
                certificate.plain().blob());
    }

    private static HostMatcher matcher(String hosts) {
        boolean isHashed = hosts.startsWith("|");
        if (isHashed) {
            // sshj would notice this only when it compares a name
            String[] parts = hosts.split("\\|", -1);
            if (parts.length != 4 || !parts[1].equals("1")) {
                throw new IllegalArgumentException("the hashed host is not of the form |1|salt|hash");
            }
            decoded("salt", parts[2]);
            decoded("hash", parts[3]);
        }
        try {
            return KnownHostMatchers.createMatcher(isHashed ? hosts : hosts.toLowerCase(Locale.ROOT));
        } catch (SSHException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static byte[] decoded(String what, String base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            if (bytes.length > 0) {
                return bytes;
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the %s is not base64".formatted(what), e);
        }
        throw new IllegalArgumentException("the %s is empty".formatted(what));
    }
}
