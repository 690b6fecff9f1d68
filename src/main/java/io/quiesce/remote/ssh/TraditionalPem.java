package io.quiesce.remote.ssh;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts a key in OpenSSL's traditional format, which has no checksum.
 *
 * <p>One wrong passphrase in 256 passes the check of the padding. sshj would then take the noise for the lengths of
 * arrays, and run out of memory.
 */
final class TraditionalPem {

    private static final Pattern ENCRYPTED = Pattern.compile(
            "(?<begin>-----BEGIN [A-Z ]+-----)\\s+Proc-Type: *4, *ENCRYPTED\\s+"
                    + "DEK-Info: *(?:AES-(?<bits>128|192|256)|DES-EDE3)-CBC,(?<iv>\\p{XDigit}+)\\s(?<body>[^-]+)(?<end>.*)",
            Pattern.DOTALL);
    private static final int SALT_BYTES = 8;
    private static final int TRIPLE_DES_BYTES = 24;
    private static final int SEQUENCE = 0x30;

    private TraditionalPem() {}

    /** Returns the key without its encryption. A key in any other format is returned as it is. */
    static String decrypted(String text, String passphrase) throws GeneralSecurityException {
        if (!text.contains("Proc-Type:")) {
            return text;
        }
        Matcher pem = ENCRYPTED.matcher(text);
        if (!pem.matches()) {
            throw new GeneralSecurityException("an unknown cipher");
        }
        byte[] iv = HexFormat.of().parseHex(pem.group("iv"));
        String bits = pem.group("bits");
        String algorithm = bits == null ? "DESede" : "AES";
        int length = bits == null ? TRIPLE_DES_BYTES : Integer.parseInt(bits) / Byte.SIZE;
        Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key(passphrase, iv, length), algorithm),
                new IvParameterSpec(iv));
        byte[] der = cipher.doFinal(Base64.getMimeDecoder().decode(pem.group("body")));
        if (!isOneSequence(der)) {
            throw new GeneralSecurityException("a wrong passphrase");
        }
        return String.join("\n", pem.group("begin"), Base64.getEncoder().encodeToString(der), pem.group("end"));
    }

    /** EVP_BytesToKey with MD5 and one round. */
    private static byte[] key(String passphrase, byte[] iv, int length) throws GeneralSecurityException {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] key = new byte[length];
        byte[] block = {};
        for (int filled = 0; filled < length; filled += block.length) {
            md5.update(block);
            md5.update(passphrase.getBytes(StandardCharsets.UTF_8));
            block = md5.digest(Arrays.copyOf(iv, SALT_BYTES));
            System.arraycopy(block, 0, key, filled, Math.min(block.length, length - filled));
        }
        return key;
    }

    /** Whether the bytes are one DER sequence that begins with a version number. */
    private static boolean isOneSequence(byte[] der) {
        int lengthBytes = der[1] < 0 ? der[1] & 0x7F : 0;
        int start = 2 + lengthBytes;
        if (der[0] != SEQUENCE || lengthBytes > 2) {
            return false;
        }
        int length = lengthBytes == 0 ? der[1] : new BigInteger(1, der, 2, lengthBytes).intValue();
        return start + length == der.length && der[start] == 2 && der[start + 1] == 1;
    }
}
