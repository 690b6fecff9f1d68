package io.quiesce.lab.bmc;

import io.quiesce.lab.state.LabException;
import io.quiesce.lab.state.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The certificate and the login that all BMCs of a lab share. Both are created at the first start and reused later.
 * Immutable.
 */
public final class LabBmcAccess {

    public static final String USER = "admin";

    private static final int PASSWORD_BYTES = 18;
    private static final char[] NO_PASSWORD = {};

    private final Path certificate;
    private final Path passwordFile;
    private final byte[] password;
    private final SSLContext tls;

    /** Loads the certificate, the key and the password from the lab's directory. Creates them if they are missing. */
    public LabBmcAccess(Path directory) {
        certificate = directory.resolve("controllers.pem");
        Path key = directory.resolve("controllers.key");
        passwordFile = directory.resolve("controllers.password");
        try {
            if (!Files.exists(certificate) || !Files.exists(key)) {
                SelfSigned.write(certificate, key);
            }
            if (!Files.exists(passwordFile)) {
                SecretFile.write(passwordFile, (freshPassword() + "\n").getBytes(StandardCharsets.UTF_8));
            }
            password = Files.readString(passwordFile).strip().getBytes(StandardCharsets.UTF_8);
            tls = tls(SelfSigned.readKey(key), SelfSigned.readCertificate(certificate));
        } catch (IOException | GeneralSecurityException e) {
            throw new LabException("cannot use the certificate and the login of the BMCs", e);
        }
    }

    private static String freshPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        return Base64.getUrlEncoder().encodeToString(random);
    }

    private static SSLContext tls(PrivateKey key, Certificate certificate)
            throws IOException, GeneralSecurityException {
        // the store stays in memory, and the default store type would spend 40 ms on the empty password
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("controllers", key, NO_PASSWORD, new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        SSLContext tls = SSLContext.getInstance("TLS");
        // the server checks no client certificates, so it need not load the system's trust store
        tls.init(keys.getKeyManagers(), new TrustManager[0], null);
        return tls;
    }

    /** The PEM file of the certificate that every BMC presents. Trusting it means trusting all BMCs. */
    public Path certificate() {
        return certificate;
    }

    /** The file whose first line is the password. */
    public Path passwordFile() {
        return passwordFile;
    }

    public SSLContext tls() {
        return tls;
    }

    boolean admits(String user, String offered) {
        return USER.equals(user) && MessageDigest.isEqual(password, offered.getBytes(StandardCharsets.UTF_8));
    }
}
