package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quiesce.core.basics.EngineName;
import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.seal.chain.Signer;
import io.quiesce.record.seal.chain.SshSignature;
import io.quiesce.record.seal.chain.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * The seal files that an engine keeps outside the database. {@code ENGINE.key} is its signing key, {@code ENGINE.head}
 * names the newest seal that it made, and each {@code .pub} file is a key that it trusts. The files are read again for
 * each use.
 */
@Component
final class SealFolder {

    private final Path folder;
    private final String engine;

    @Autowired
    SealFolder(SealSettings settings, @Value(EngineName.SETTING) String engine) {
        this(Path.of(settings.folder()), engine);
    }

    SealFolder(Path folder, String engine) {
        this.folder = folder.toAbsolutePath();
        this.engine = Seal.isValidName(engine) ? engine : "engine-" + shortHash(engine);
    }

    /** The engine's name, or a substitute if a seal cannot hold it. */
    String engine() {
        return engine;
    }

    /** Makes the key if there is none, and returns it only then. Earlier public keys stay trusted. */
    synchronized Optional<Signer> createKey() throws IOException {
        if (!Files.notExists(keyFile())) {
            return Optional.empty();
        }
        KeyPair pair;
        try {
            pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has Ed25519", e);
        }
        Signer signer = Signer.of(pair.getPublic());
        Path publicKey = folder.resolve(engine + "-" + shortHash(signer.key()) + ".pub");
        write(publicKey, signer.line() + " " + engine);
        // root copies it to other engines, and the copy keeps these rights
        var unused = publicKey.toFile().setReadable(true, false);
        write(keyFile(), Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded()) + "\n" + signer.line());
        return Optional.of(signer);
    }

    String sign(String text) throws IOException {
        List<String> lines = Files.readAllLines(keyFile(), ISO_8859_1);
        try {
            PrivateKey key = KeyFactory.getInstance("Ed25519")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(lines.get(0))));
            Signer signer = Signer.parse(lines.get(1)).orElseThrow(IllegalArgumentException::new);
            return SshSignature.sign(text.getBytes(ISO_8859_1), key, signer);
        } catch (GeneralSecurityException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
            // the cause could quote the key
            throw new IOException(keyFile() + " is damaged. Restore it, or delete it to get a new key.");
        }
    }

    Set<Signer> trusted() throws IOException {
        Set<Signer> signers = new LinkedHashSet<>();
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(file -> file.toString().endsWith(".pub"))
                        .sorted()
                        .toList()) {
                    signers.add(Signer.parse(Files.readString(file, ISO_8859_1))
                            .orElseThrow(() -> new IOException(file + " does not hold an ssh-ed25519 key.")));
                }
            }
        }
        return signers;
    }

    Optional<Stamp> head() throws IOException {
        if (Files.notExists(headFile())) {
            return Optional.empty();
        }
        String[] words = Files.readString(headFile(), ISO_8859_1).strip().split(" ");
        try {
            return Optional.of(new Stamp(Long.parseLong(words[0]), Instant.parse(words[1]), words[2]));
        } catch (NumberFormatException | DateTimeParseException | IndexOutOfBoundsException e) {
            throw new IOException(headFile() + " is damaged, expected a number, a time and a hash. Delete it.", e);
        }
    }

    void saveHead(Stamp head) throws IOException {
        write(headFile(), head.number() + " " + head.time() + " " + head.hash());
    }

    Path headFile() {
        return folder.resolve(engine + ".head");
    }

    Path path() {
        return folder;
    }

    private Path keyFile() {
        return folder.resolve(engine + ".key");
    }

    /**
     * Replaces the file atomically, so a kill leaves the old or the new content. Only the owner can read it, because it
     * starts as a temporary file.
     */
    private void write(Path file, String text) throws IOException {
        Files.createDirectories(folder);
        Path draft = Files.createTempFile(folder, engine, ".tmp");
        try {
            Files.writeString(draft, text + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static String shortHash(String text) {
        return DigestUtils.sha256Hex(text).substring(0, 8);
    }
}
