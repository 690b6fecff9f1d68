package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.Quiesce;
import io.quiesce.runbooks.TestDiagrams;
import io.quiesce.support.FreePort;
import io.quiesce.support.Part;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;

/** Tests the proxy setup of {@code docs/install.md}, with a port other than 443 and a path prefix. */
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:behind-proxy",
            "server.address=127.0.0.1",
            "server.servlet.context-path=/quiesce",
            "quiesce.inventory=src/test/resources/engine/inventory.yml",
            "quiesce.lab=true",
            "camunda.bpm.job-execution.enabled=false"
        })
@Import(TestDiagrams.class)
@Tag(Part.DIRECTORIES)
class BehindProxyIT {

    private static final Pattern EXAMPLE = Pattern.compile("```nginx\\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    @LocalServerPort
    int port;

    private Process nginx;
    private String root;
    private HttpClient client;

    @BeforeEach
    void theProxyOfTheDocumentation() throws IOException, GeneralSecurityException, InterruptedException {
        assumeThat(isThere("nginx") && isThere("openssl"))
                .as("nginx and openssl are on this machine")
                .isTrue();
        int tls = FreePort.find();
        run("openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=localhost"
                + " -addext subjectAltName=DNS:localhost -keyout quiesce.key -out quiesce.pem");
        Files.writeString(folder.resolve("nginx.conf"), configuration(tls));
        nginx = program("nginx -p " + folder + " -c nginx.conf -e error.log");
        await().until(() -> answers(tls));
        root = "https://localhost:" + tls + "/quiesce";
        client = HttpClient.newBuilder()
                .sslContext(trusting(folder.resolve("quiesce.pem")))
                .cookieHandler(new CookieManager())
                .build();
    }

    @AfterEach
    void endIt() throws InterruptedException {
        if (nginx != null) {
            nginx.destroy();
            nginx.waitFor(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void aPersonLogsInAndStaysWithTheProxy() throws IOException, InterruptedException {
        HttpResponse<String> page = send(request("/runs?node=m1").header("Accept", "text/html"));
        assertThat(page.statusCode()).isEqualTo(302);
        assertThat(page.headers().firstValue("Location")).hasValue("/quiesce/login?to=%2Fruns%3Fnode%3Dm1");
        assertThat(page.headers().firstValue("Strict-Transport-Security"))
                .as("it would bind the other ports of this host too")
                .isEmpty();

        HttpResponse<String> login = send(request("/login")
                .header("Origin", root.replace("/quiesce", ""))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("user=operator&password=lab&to=%2Fruns")));
        assertThat(login.statusCode()).isEqualTo(302);
        assertThat(login.headers().firstValue("Location")).hasValue("/quiesce/runs");
        assertThat(login.headers().allValues("Set-Cookie"))
                .isNotEmpty()
                .allSatisfy(cookie -> assertThat(cookie).contains("Secure", "SameSite=Lax", "Path=/quiesce"));

        assertThat(send(request("/runs")).statusCode()).isEqualTo(200);
        HttpResponse<String> tasklist = send(request("/camunda/app/tasklist/default/"));
        assertThat(tasklist.statusCode()).isEqualTo(200);
        assertThat(tasklist.headers().allValues("Set-Cookie"))
                .as("the token of Camunda's pages")
                .isNotEmpty()
                .allSatisfy(cookie -> assertThat(cookie).contains("Secure", "SameSite=Lax"));
    }

    private String configuration(int tls) throws IOException {
        Matcher example = EXAMPLE.matcher(Files.readString(Path.of("docs/install.md")));
        assertThat(example.find()).isTrue();
        String server = example.group(1)
                .replace("listen 443 ssl", "listen 127.0.0.1:" + tls + " ssl")
                .replace("quiesce.example.org", "localhost")
                .replace("/etc/ssl/quiesce.pem", folder.resolve("quiesce.pem").toString())
                .replace(
                        "/etc/ssl/private/quiesce.key",
                        folder.resolve("quiesce.key").toString())
                .replace("location / {", "location /quiesce/ {")
                .replace("127.0.0.1:8080", "127.0.0.1:" + port);
        assertThat(server).contains(":" + tls, "/quiesce/ {", ":" + port).doesNotContain("/etc/");
        return """
                daemon off;
                pid nginx.pid;
                events {}
                http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxied;
                fastcgi_temp_path fastcgi;
                uwsgi_temp_path uwsgi;
                scgi_temp_path scgi;
                %s}
                """.formatted(server);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(root + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static SSLContext trusting(Path certificate) throws IOException, GeneralSecurityException {
        KeyStore known = KeyStore.getInstance(KeyStore.getDefaultType());
        known.load(null, null);
        try (InputStream file = Files.newInputStream(certificate)) {
            known.setCertificateEntry(
                    "proxy", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(known);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private Process program(String line) throws IOException {
        return new ProcessBuilder(List.of(line.split(" ")))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    private void run(String line) throws IOException, InterruptedException {
        assertThat(program(line).waitFor()).as(line).isZero();
    }

    private static boolean isThere(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    private static boolean answers(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
