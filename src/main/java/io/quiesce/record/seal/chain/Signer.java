package io.quiesce.record.seal.chain;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * An engine's public Ed25519 key.
 *
 * @param key in Base64, as in OpenSSH's files
 */
public record Signer(String key) {

    static final String TYPE = "ssh-ed25519";

    private static final int KEY_BYTES = 32;

    /** What precedes the key in X.509, see RFC 8410. */
    private static final String X509_PREFIX = "302a300506032b6570032100";

    private static final String KEY = "(AAAAC3NzaC1lZDI1NTE5AAAAI[A-P][A-Za-z0-9+/]{42})";
    private static final Pattern PUBLIC_KEY = Pattern.compile(TYPE + " " + KEY + "(?: .*)?");
    private static final String ALLOWED = "quiesce namespaces=\"" + SshSignature.NAMESPACE + "\" ";

    public static Signer of(PublicKey key) {
        return new Signer(Base64.getEncoder()
                .encodeToString(SshSignature.fields(SshSignature.ascii(TYPE), lastBytes(key.getEncoded()))));
    }

    /** Reads the line of a {@code .pub} file; empty if it holds no Ed25519 key. */
    public static Optional<Signer> parse(String line) {
        Matcher matcher = PUBLIC_KEY.matcher(line.strip());
        return matcher.matches() ? Optional.of(new Signer(matcher.group(1))) : Optional.empty();
    }

    /**
     * Reads an {@code allowed_signers} file.
     *
     * @throws IllegalArgumentException for a line in another form than Quiesce writes. Its options might restrict a key
     */
    public static Set<Signer> parseAllowed(String text) {
        Set<Signer> signers = new LinkedHashSet<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Optional<Signer> signer =
                    line.startsWith(ALLOWED) ? parse(line.substring(ALLOWED.length())) : Optional.empty();
            if (signer.isEmpty()) {
                throw new IllegalArgumentException(
                        "line %d does not match the format: %s%s KEY".formatted(i + 1, ALLOWED, TYPE));
            }
            signers.add(signer.get());
        }
        return signers;
    }

    /** Returns the text of an {@code allowed_signers} file, see ssh-keygen(1). */
    public static String allowed(Collection<Signer> signers) {
        return signers.stream().map(signer -> ALLOWED + signer.line() + "\n").collect(Collectors.joining());
    }

    public String line() {
        return TYPE + " " + key;
    }

    /** As {@code ssh-keygen -l} prints it. */
    public String fingerprint() {
        return "SHA256:"
                + Base64.getEncoder()
                        .withoutPadding()
                        .encodeToString(DigestUtils.getSha256Digest().digest(blob()));
    }

    byte[] blob() {
        return Base64.getDecoder().decode(key);
    }

    PublicKey publicKey() throws GeneralSecurityException {
        byte[] encoded = HexFormat.of().parseHex(X509_PREFIX + HexFormat.of().formatHex(lastBytes(blob())));
        return KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded));
    }

    private static byte[] lastBytes(byte[] encoded) {
        return Arrays.copyOfRange(encoded, encoded.length - KEY_BYTES, encoded.length);
    }
}
