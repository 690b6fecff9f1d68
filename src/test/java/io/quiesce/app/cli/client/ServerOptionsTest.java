package io.quiesce.app.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Session;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerOptionsTest {

    private static final Map<String, String> TOKEN = Map.of("QUIESCE_TOKEN", "qsc_env");

    @TempDir
    Path folder;

    private ScriptedServer server;
    private String address;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer(HttpServer.create(ScriptedServer.LOOPBACK, 0));
        server.on("GET /clusters", List.of());
        address = "http://127.0.0.1:" + server.port();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Session status(Map<String, String> environment, String typed, String... options) {
        String[] args = Stream.concat(Stream.of("status", "--server", address), Stream.of(options))
                .toArray(String[]::new);
        return Session.of(environment, typed, !typed.isEmpty(), args);
    }

    @Test
    void anOptionWinsOverTheEnvironment() throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "\uFEFFqsc_file\r\n");

        status(TOKEN, "");
        status(TOKEN, "", "--token-file", file.toString());
        status(TOKEN, "lab\n", "--user", "ada");
        status(Map.of("QUIESCE_USER", "ada", "QUIESCE_PASSWORD", "lab"), "");

        assertThat(server.requests)
                .extracting(ScriptedServer.Request::authorization)
                .containsExactly("Bearer qsc_env", "Bearer qsc_file", "Basic YWRhOmxhYg==", "Basic YWRhOmxhYg==");
    }

    @Test
    void aMissingOrBrokenLoginSendsNothing() throws IOException {
        String empty = Files.createFile(folder.resolve("empty")).toString();

        assertThat(List.of(
                        status(Map.of(), ""),
                        status(Map.of(), "", "--user", "ada"),
                        status(Map.of("QUIESCE_TOKEN", "two\nsecrets"), ""),
                        status(Map.of("QUIESCE_TOKEN", "other-secrets"), ""),
                        status(TOKEN, "", "--token-file", "qsc_secrets"),
                        status(TOKEN, "", "--token-file", empty),
                        status(TOKEN, "", "--token-file", folder.toString()),
                        status(TOKEN, "", "--token-file", empty, "--user", "ada"),
                        status(TOKEN, "", "--ca-file", empty)))
                .allSatisfy(session -> {
                    assertThat(session.exitCode()).as(session.err()).isEqualTo(Exit.USAGE);
                    assertThat(session.err()).doesNotContain("secrets");
                });
        assertThat(server.requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "ftp://%s", "http://ada:hunter2@%s", "http://%s?a", "http://%s/a b", "http://"})
    void aWrongAddressIsRefused(String shape) {
        address = shape.formatted("127.0.0.1:" + server.port());

        Session session = status(TOKEN, "");

        assertThat(session.exitCode()).isEqualTo(Exit.USAGE);
        assertThat(session.err()).contains("address").doesNotContain("hunter2");
    }

    /** Opening sends nothing. */
    @ParameterizedTest
    @CsvSource({"http://quiesce.invalid, true", "https://quiesce.invalid, false", "http://localhost:8080, false"})
    void aLoginInClearTextGetsAWarning(String url, boolean warns) {
        Session session =
                Session.capture(Map.of("QUIESCE_SERVER", url, "QUIESCE_TOKEN", "qsc_1"), "", false, console -> {
                    new ServerOptions().open(console);
                    return Exit.OK;
                });

        assertThat(session.err().contains("no TLS")).isEqualTo(warns);
    }

    @Test
    void aServerThatIsOffIsNamed() {
        server.close();

        Session session = status(TOKEN, "");

        assertThat(session.err()).startsWith("Cannot connect to " + address);
        assertThat(session.exitCode()).isEqualTo(Exit.FAULT);
    }

    @Test
    void tlsNeedsTheRightCaAndTheRightName() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Certificate certificate = selfSigned(keys);
        String pem = "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        String ca = Files.writeString(folder.resolve("ca.pem"), pem).toString();

        try (ScriptedServer tls = new ScriptedServer(https(keys, certificate))) {
            tls.on("GET /clusters", List.of());
            address = "https://127.0.0.1:" + tls.port();
            assertThat(status(TOKEN, "", "--ca-file", ca).err()).contains("TLS");
            address = "https://localhost:" + tls.port() + "/";
            assertThat(status(TOKEN, "").err()).contains("TLS", "--ca-file");
            assertThat(tls.requests).isEmpty();

            assertThat(status(TOKEN, "", "--ca-file", ca).exitCode()).isEqualTo(Exit.OK);
        }
    }

    private static Certificate selfSigned(KeyPair keys) throws Exception {
        X500Name name = new X500Name("CN=localhost");
        Date until = Date.from(Instant.now().plusSeconds(3600));
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name, BigInteger.ONE, new Date(0), until, name, keys.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }

    private static HttpsServer https(KeyPair keys, Certificate certificate) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create(ScriptedServer.LOOPBACK, 0);
        https.setHttpsConfigurator(new HttpsConfigurator(context));
        return https;
    }
}
