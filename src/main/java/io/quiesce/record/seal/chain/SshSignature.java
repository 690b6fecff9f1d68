package io.quiesce.record.seal.chain;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** Ed25519 signatures as {@code ssh-keygen -Y} makes and checks them. See PROTOCOL.sshsig of OpenSSH. */
public final class SshSignature {

    static final String NAMESPACE = "quiesce-seal";

    private static final String BEGIN = "-----BEGIN SSH SIGNATURE-----\n";
    private static final String END = "\n-----END SSH SIGNATURE-----";
    private static final byte[] MAGIC = ascii("SSHSIG");
    private static final int VERSION = 1;
    private static final int KEY_FROM = 14;
    private static final int KEY_TO = 65;
    private static final int SIGNATURE_BYTES = 64;
    private static final int LINE_LENGTH = 70;

    private SshSignature() {}

    /** Returns the text of a {@code .sig} file. */
    public static String sign(byte[] message, PrivateKey key, Signer signer) {
        try {
            Signature ed25519 = Signature.getInstance("Ed25519");
            ed25519.initSign(key);
            ed25519.update(signed(message));
            String encoded = encoded(signer, ed25519.sign());
            return BEGIN + encoded.replaceAll("(.{" + LINE_LENGTH + "})(?=.)", "$1\n") + END + "\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key " + signer.fingerprint() + " cannot sign", e);
        }
    }

    /** Returns who has signed this message; empty if the signature is not valid. The caller decides whom it trusts. */
    static Optional<Signer> signerOf(byte[] message, String file) {
        int end = file.indexOf(END, BEGIN.length());
        if (!file.startsWith(BEGIN) || end < 0) {
            return Optional.empty();
        }
        // like ssh-keygen, this ignores white space and whatever follows the last line
        String encoded = file.substring(BEGIN.length(), end).replaceAll("\\s", "");
        try {
            byte[] blob = Base64.getDecoder().decode(encoded);
            byte[] signature = Arrays.copyOfRange(blob, blob.length - SIGNATURE_BYTES, blob.length);
            String key = Base64.getEncoder().encodeToString(Arrays.copyOfRange(blob, KEY_FROM, KEY_TO));
            Optional<Signer> signer = Signer.parse(Signer.TYPE + " " + key);
            if (signer.isEmpty() || !encoded(signer.get(), signature).equals(encoded)) {
                return Optional.empty();
            }
            Signature ed25519 = Signature.getInstance("Ed25519");
            ed25519.initVerify(signer.get().publicKey());
            ed25519.update(signed(message));
            return ed25519.verify(signature) ? signer : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | GeneralSecurityException malformed) {
            return Optional.empty();
        }
    }

    private static byte[] signed(byte[] message) throws GeneralSecurityException {
        byte[] hash = MessageDigest.getInstance("SHA-512").digest(message);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(MAGIC);
        out.writeBytes(fields(ascii(NAMESPACE), ascii(""), ascii("sha512"), hash));
        return out.toByteArray();
    }

    private static String encoded(Signer signer, byte[] signature) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(MAGIC);
        out.writeBytes(number(VERSION));
        out.writeBytes(fields(
                signer.blob(), ascii(NAMESPACE), ascii(""), ascii("sha512"), fields(ascii(Signer.TYPE), signature)));
        return Base64.getEncoder().encodeToString(out.toByteArray());
    }

    /** Puts its length before each value. */
    static byte[] fields(byte[]... values) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] value : values) {
            out.writeBytes(number(value.length));
            out.writeBytes(value);
        }
        return out.toByteArray();
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
