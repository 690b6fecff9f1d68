package io.quiesce.access.directory;

import static io.quiesce.access.directory.TestDirectory.BASE;
import static io.quiesce.access.directory.TestDirectory.PASSWORD;
import static io.quiesce.access.directory.TestDirectory.READER;
import static io.quiesce.access.directory.TestDirectory.READERS_PASSWORD;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.LDAPConnection;
import io.quiesce.support.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Debian's slapd, which {@code .ci/slapd} unpacks, on loopback and with its password policy. */
public final class Slapd {

    private static final Path PROGRAMS = Path.of("target/slapd").toAbsolutePath();

    public final LDAPConnection admin;
    /** The settings with which Quiesce uses this server. */
    public final Map<String, String> settings;

    private final Process slapd;

    /** Starts the server, or skips the test if it is missing. */
    public Slapd(Path folder) throws Exception {
        Path program = PROGRAMS.resolve("usr/sbin/slapd");
        assumeTrue(Files.isExecutable(program), "slapd is missing: run .ci/slapd");
        TestCertificate certificate = TestCertificate.of("127.0.0.1", folder);
        Path configuration = Files.writeString(folder.resolve("slapd.conf"), """
                include %1$s/etc/ldap/schema/core.schema
                include %1$s/etc/ldap/schema/cosine.schema
                include %1$s/etc/ldap/schema/inetorgperson.schema
                modulepath %1$s/usr/lib/ldap
                moduleload back_mdb
                moduleload ppolicy
                allow bind_anon_dn
                TLSCertificateFile %2$s
                TLSCertificateKeyFile %3$s
                database mdb
                directory %4$s
                suffix %5$s
                rootdn %6$s
                rootpw %7$s
                access to attrs=userPassword by tls_ssf=128 anonymous auth
                access to * by users read
                overlay ppolicy
                """.formatted(
                        PROGRAMS, certificate.file(), certificate.key(), folder, BASE, READER, READERS_PASSWORD));
        int ldapPort = FreePort.find();
        String url = "ldap://127.0.0.1:" + ldapPort;
        ProcessBuilder command = new ProcessBuilder(
                        program.toString(), "-d", "none", "-f", configuration.toString(), "-h", url)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("slapd.log").toFile());
        command.environment()
                .put("LD_LIBRARY_PATH", PROGRAMS.resolve("libraries").toString());
        slapd = command.start();
        admin = await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> new LDAPConnection("127.0.0.1", ldapPort, READER, READERS_PASSWORD), any -> true);
        admin.add("dn: " + BASE, "objectClass: domain", "dc: example");
        settings = TestDirectory.settings(url, certificate, folder);
    }

    /** Adds a person with {@link TestDirectory#PASSWORD}, and returns the DN. */
    public String add(String name, String... attributes) throws Exception {
        String dn = TestDirectory.person(name);
        List<String> lines = new ArrayList<>(List.of(
                "dn: " + dn,
                "objectClass: inetOrgPerson",
                "cn: " + name,
                "sn: Doe",
                "uid: " + name,
                "userPassword: " + PASSWORD));
        lines.addAll(List.of(attributes));
        admin.add(lines.toArray(String[]::new));
        return dn;
    }

    /** Returns the DN of the new group. */
    public String addGroup(String name, String member) throws Exception {
        admin.add("dn: " + TestDirectory.group(name), "objectClass: groupOfNames", "cn: " + name, "member: " + member);
        return TestDirectory.group(name);
    }

    public void stop() throws InterruptedException {
        slapd.destroy();
        slapd.waitFor();
    }
}
