package io.quiesce.remote.ssh;

import com.hierynomus.sshj.userauth.keyprovider.OpenSSHKeyV1KeyFile;
import io.quiesce.remote.ssh.KeyFault.Cause;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.userauth.keyprovider.FileKeyProvider;
import net.schmizz.sshj.userauth.keyprovider.PKCS8KeyFile;
import net.schmizz.sshj.userauth.keyprovider.PuTTYKeyFile;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/** The text of a private key file, in the format of OpenSSH, PEM or PuTTY. */
final class KeyFile {

    /** A private key that is ready for use. */
    record Unlocked(PublicHalf publicHalf, Signer signer) {}

    private static final int MAX_BYTES = 64 * 1024;
    private static final Pattern OPENSSH = Pattern.compile("-----BEGIN OPENSSH PRIVATE KEY-----([^-]*)");
    private static final Pattern ENCRYPTED =
            Pattern.compile("Proc-Type: *4, *ENCRYPTED|BEGIN ENCRYPTED PRIVATE KEY|(?m:^Encryption: (?!none))");
    private static final String MAGIC = "openssh-key-v1\0";

    /** The start of a key in OpenSSH's format, which is never encrypted (PROTOCOL.key). */
    private record OpenSshHead(String cipher, byte[] publicKey) {}

    private final Path path;
    private final String text;

    KeyFile(Path path) throws UnusableKeyException {
        this.path = path;
        this.text = read(path, subject(path));
    }

    static String subject(Path path) {
        return "the key " + path;
    }

    static String read(Path file, String subject) throws UnusableKeyException {
        // opening a pipe would wait for ever
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new UnusableKeyException(Cause.UNREADABLE, subject, "is unreadable: not a regular file");
        }
        try (InputStream input = Files.newInputStream(file)) {
            byte[] bytes = input.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("larger than %d KiB".formatted(MAX_BYTES >> 10));
            }
            return new String(bytes, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UnusableKeyException(Cause.UNREADABLE, subject, "is unreadable: " + reason(e));
        }
    }

    static String reason(Exception e) {
        if (e instanceof NoSuchFileException) {
            return "no such file";
        }
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        return KeyFault.printable(e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
    }

    boolean hasSameText(KeyFile other) {
        return text.equals(other.text);
    }

    boolean isEncrypted() {
        return head().map(head -> !head.cipher().equals("none"))
                .orElseGet(() -> ENCRYPTED.matcher(text).find());
    }

    /**
     * Finds the public key without the passphrase. The {@code .pub} file comes last, since it may belong to an older
     * key.
     */
    static Optional<PublicHalf> publicHalf(Path path) {
        for (Path file : new Path[] {path, Path.of(path + ".pub")}) {
            Optional<PublicHalf> found = publicHalfIn(file);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<PublicHalf> publicHalfIn(Path path) {
        try {
            KeyFile file = new KeyFile(path);
            return file.head()
                    .flatMap(head -> PublicHalf.decode(head.publicKey()))
                    .or(() -> PublicHalf.parse(file.text));
        } catch (UnusableKeyException unreadable) {
            return Optional.empty();
        }
    }

    /** @param passphrase ignored unless the key is encrypted */
    Unlocked unlock(String passphrase) throws UnusableKeyException {
        FileKeyProvider provider = provider();
        try {
            provider.init(
                    new StringReader(TraditionalPem.decrypted(text, passphrase)),
                    PasswordUtils.createOneOff(passphrase.toCharArray()));
            PrivateKey key = provider.getPrivate();
            PublicHalf publicHalf = PublicHalf.of(provider.getPublic());
            if (publicHalf.signatures().get(0).startsWith("sk-")) {
                throw new UnusableKeyException(
                        Cause.NO_AGENT, subject(path), "is on a security token, which needs an agent");
            }
            return new Unlocked(publicHalf, (algorithm, message) -> sign(key, algorithm, message));
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // the parser's message may quote the key
            throw isEncrypted()
                    ? new UnusableKeyException(
                            Cause.ENCRYPTED, subject(path), "is encrypted, and the passphrase does not open it")
                    : new UnusableKeyException(
                            Cause.UNREADABLE, subject(path), "is unreadable: damaged, or of an unknown type");
        }
    }

    private FileKeyProvider provider() throws UnusableKeyException {
        if (OPENSSH.matcher(text).lookingAt()) {
            return new OpenSSHKeyV1KeyFile();
        }
        if (text.startsWith("PuTTY-User-Key-File-")) {
            return new PuTTYKeyFile();
        }
        if (text.startsWith("-----BEGIN") && text.contains("PRIVATE KEY-----")) {
            return new PKCS8KeyFile();
        }
        throw new UnusableKeyException(
                Cause.UNREADABLE,
                subject(path),
                PublicHalf.parse(text).isPresent()
                        ? "is a public key, and no agent holds its private key"
                        : "is unreadable: not a private key");
    }

    private byte[] sign(PrivateKey key, String algorithm, byte[] message) throws UnusableKeyException {
        try {
            Signature signature = Factory.Named.Util.create(KeyType.CertUtils.ALL_SIGNATURES, algorithm);
            signature.initSign(key);
            signature.update(message);
            return new Buffer.PlainBuffer()
                    .putString(algorithm)
                    .putBytes(signature.encode(signature.sign()))
                    .getCompactData();
        } catch (RuntimeException e) {
            throw new UnusableKeyException(Cause.UNREADABLE, subject(path), "cannot sign: " + reason(e));
        }
    }

    private Optional<OpenSshHead> head() {
        Matcher armour = OPENSSH.matcher(text);
        if (!armour.lookingAt()) {
            return Optional.empty();
        }
        try {
            Buffer.PlainBuffer buffer =
                    new Buffer.PlainBuffer(Base64.getMimeDecoder().decode(armour.group(1)));
            buffer.readRawBytes(new byte[MAGIC.length()]);
            String cipher = buffer.readString();
            // the name and the options of the key derivation, and the number of keys
            buffer.readBytes();
            buffer.readBytes();
            buffer.readUInt32();
            return Optional.of(new OpenSshHead(cipher, buffer.readBytes()));
        } catch (IOException | RuntimeException damaged) {
            return Optional.empty();
        }
    }
}
