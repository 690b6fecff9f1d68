package io.quiesce.access.directory;

import static io.quiesce.access.directory.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.quiesce.access.directory.PasswordDirectory.Answer;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.remote.secrets.SecretFetcher;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.NestedExceptionUtils;

@Timeout(60)
class LdapDirectoryTest {

    @TempDir
    Path folder;

    private TestDirectory directory;
    private Map<String, String> settings;

    @BeforeEach
    void janeIsAnOperator() throws Exception {
        directory = new TestDirectory(folder);
        directory.add("Jane", "ops", "storage");
        settings = directory.settings("ldap");
        settings.put("quiesce.ldap.timeout", "30s");
    }

    @AfterEach
    void stop() {
        directory.close();
    }

    private LdapDirectory client() {
        Binder binder = new Binder(new MapConfigurationPropertySource(settings));
        return new LdapDirectory(
                binder.bindOrCreate("quiesce.ldap", LdapSettings.class),
                binder.bindOrCreate("quiesce.sso", SsoSettings.class),
                new SecretFetcher(Map.of("BIND", TestDirectory.READERS_PASSWORD, "PATH", System.getenv("PATH"))),
                Clock.systemUTC());
    }

    private DirectoryPerson jane() {
        return client().check("jane", PASSWORD).person().orElseThrow();
    }

    private void assertUnavailable() {
        LdapDirectory client = client();
        assertThatThrownBy(() -> client.check("jane", PASSWORD)).isInstanceOf(RequestRefused.class);
        assertThatThrownBy(() -> client.lookUp(List.of("any"))).isInstanceOf(RequestRefused.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ldap", "ldaps"})
    void checksThePasswordOverTlsAndTakesThePersonFromTheEntry(String scheme) throws Exception {
        settings.putAll(directory.settings(scheme));
        String uuid = directory
                .server
                .getEntry(TestDirectory.person("Jane"), "entryUUID")
                .getAttributeValue("entryUUID");

        assertThat(jane())
                .extracting(
                        DirectoryPerson::subject,
                        DirectoryPerson::name,
                        DirectoryPerson::lastName,
                        DirectoryPerson::mail,
                        DirectoryPerson::groups)
                .containsExactly(uuid, "Jane", "Doe", "Jane@example.org", Set.of("operator", "storage-team"));
        assertThat(client().check("jane", "wrong")).isEqualTo(new Answer(true, Optional.empty()));
        assertThat(client().check("jane", "")).isEqualTo(new Answer(true, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "*", "j*", "jane)(uid=*"})
    void aNameIsNoPattern(String name) {
        assertThat(client().check(name, PASSWORD)).isEqualTo(new Answer(false, Optional.empty()));
    }

    @Test
    void aNameThatTwoEntriesHaveLogsNobodyIn() throws Exception {
        directory.add("twin", "ops");
        directory.server.modify(TestDirectory.person("twin"), new Modification(ModificationType.ADD, "uid", "jane"));

        assertThat(client().check("jane", PASSWORD).person()).isEmpty();
    }

    @Test
    void aDnMayHaveSpecialCharacters() throws Exception {
        String dn = "cn=Roe\\, Rita (IT/Ops)," + TestDirectory.BASE;
        directory.server.add("dn: " + dn, "objectClass: person", "uid: rita", "userPassword: " + PASSWORD);
        directory.server.modify(TestDirectory.group("leads"), new Modification(ModificationType.ADD, "member", dn));

        assertThat(client().check("rita", PASSWORD).person().orElseThrow().groups())
                .containsExactly("approver");
    }

    @ParameterizedTest
    @ValueSource(strings = {"entryUUID", "objectGUID"})
    void followsARenameButNotAReusedName(String idAttribute) throws Exception {
        byte[] guid = HexFormat.of().parseHex("00ff2a28295c80c3a0b1c2d3e4f50617");
        directory.server.modify(
                TestDirectory.person("Jane"), new Modification(ModificationType.ADD, "objectGUID", guid));
        settings.put("quiesce.ldap.id-attribute", idAttribute);
        String subject = jane().subject();

        directory.rename("Jane", "jane.roe");
        directory.join("jane.roe", "leads");
        directory.add("Jane");

        DirectoryPerson renamed = client().lookUp(List.of(subject)).get(subject);
        assertThat(renamed.name()).isEqualTo("jane.roe");
        assertThat(renamed.groups()).containsExactly("approver");
        directory.remove("jane.roe");
        assertThat(client().lookUp(List.of(subject))).isEmpty();
    }

    @Test
    void aPersonWhomTheFilterNoLongerMatchesIsGone() throws Exception {
        settings.put("quiesce.ldap.user-filter", "(&(objectClass=person)(!(disabled=TRUE)))");
        String subject = jane().subject();

        directory.server.modify(
                TestDirectory.person("Jane"), new Modification(ModificationType.ADD, "disabled", "TRUE"));

        assertThat(client().lookUp(List.of(subject))).isEmpty();
        assertThat(client().check("jane", PASSWORD).person()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"env, BIND", "command, echo " + TestDirectory.READERS_PASSWORD})
    void takesTheBindPasswordFromAnySource(String kind, String source) {
        settings.remove("quiesce.ldap.bind-password-file");
        settings.put("quiesce.ldap.bind-password-" + kind, source);

        assertThat(jane().name()).isEqualTo("Jane");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ldap", "ldaps"})
    void sendsNoPasswordToAServerWithAnotherCertificateOrName(String scheme) throws Exception {
        try (TestDirectory misnamed = new TestDirectory(folder, "127.0.0.2")) {
            misnamed.add("jane", "ops");
            settings.putAll(misnamed.settings(scheme));
            assertUnavailable();

            settings.put("quiesce.ldap.url", directory.settings(scheme).get("quiesce.ldap.url"));
            assertUnavailable();
            assertThat(misnamed.binds("jane") + directory.binds("jane")).isZero();
        }
    }

    /** Otherwise a typo would withdraw everybody. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"bind-dn|cn=other,dc=example,dc=org", "user-base|ou=x,dc=example,dc=org", "bind-password-file|no"})
    void aSearchThatFailsIsNotAnAnswer(String setting, String value) {
        settings.put("quiesce.ldap." + setting, value);

        assertUnavailable();
    }

    @Test
    void givesUpOnASilentServer() {
        settings.put("quiesce.ldap.timeout", "200ms");
        directory.fallSilent();

        assertUnavailable();
    }

    @Test
    void givesUpOnAServerThatAgreesToStartTlsAndThenSaysNothing() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            settings.put("quiesce.ldap.url", "ldap://127.0.0.1:" + server.getLocalPort());
            settings.put("quiesce.ldap.timeout", "500ms");
            CompletableFuture<Answer> login = CompletableFuture.supplyAsync(() -> client().check("jane", PASSWORD));
            try (Socket connection = server.accept()) {
                connection.getInputStream().read(new byte[1024]);
                // an extended response to message 1: success
                connection.getOutputStream().write(HexFormat.of().parseHex("300c02010178070a010004000400"));

                await().forever().until(login::isDone);
                assertThatThrownBy(login::join).hasCauseInstanceOf(RequestRefused.class);
            }
        }
    }

    @Test
    void onlyAFewLoginsWaitForASilentServer() {
        settings.remove("quiesce.ldap.ca-file");
        settings.put("quiesce.ldap.start-tls", "false");
        LdapDirectory client = client();
        directory.fallSilent();
        ExecutorService people = Executors.newCachedThreadPool();
        List<CompletableFuture<Answer>> logins = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> client.check("jane", PASSWORD), people))
                .limit(LdapDirectory.MAX_LOGINS + 1)
                .toList();

        await().forever().until(() -> logins.stream().anyMatch(CompletableFuture::isDone));
        directory.answerAgain();

        await().forever().until(() -> logins.stream().allMatch(CompletableFuture::isDone));
        assertThat(logins)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(1);
        people.shutdown();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
                    ldap.url               # ''                      # ldap.url is not set
                    ldap.url               # https://dc1             # ldap.url is 'https://dc1'
                    ldap.url               # ldaps://dc1 ldap://dc2  # ldap.url is
                    ldap.url               # ldap://dc1/dc=org       # ldap.url is
                    ldap.url               # ldap://me:secret@dc1    # ldap.url is 'ldap://…@dc1'
                    ldap.start-tls         # false                   # ldap.ca-file is
                    ldap.ca-file           # pom.xml                 # ldap.ca-file is 'pom.xml'
                    ldap.ca-file           # missing.pem             # ldap.ca-file is 'missing.pem'
                    ldap.bind-dn           # ''                      # ldap.bind-dn is not set
                    ldap.bind-password-env # BIND                    # ldap.bind-password-file is
                    ldap.user-base         # people                  # ldap.user-base is 'people'
                    ldap.user-filter       # (uid={0})               # ldap.user-filter is
                    ldap.user-filter       # (a=b)(c=d)              # ldap.user-filter is
                    ldap.group-filter      # (objectClass=*)         # ldap.group-filter is
                    ldap.name-attribute    # uid=x                   # ldap.name-attribute is
                    ldap.timeout           # 5                       # ldap.timeout is '5 ms'
                    sso.groups.editor.ldap # editors                 # sso.groups.editor.ldap is 'editors'
                    sso.lapse-after        # 1m                      # sso.lapse-after is '60 s'
                    """)
    void aWrongSettingIsNamed(String setting, String value, String message) {
        settings.put("quiesce." + setting, value);

        assertThatThrownBy(this::client)
                .extracting(NestedExceptionUtils::getMostSpecificCause)
                .isInstanceOfSatisfying(
                        InvalidSsoSettingException.class,
                        wrong -> assertThat(wrong).hasMessageStartingWith("quiesce." + message));
    }
}
