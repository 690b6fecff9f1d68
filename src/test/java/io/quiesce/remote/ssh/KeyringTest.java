package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshOptions.LoginKeys;
import io.quiesce.remote.ssh.KeyFault.Cause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyringTest {

    private static final String PASSPHRASE = "keyring sesame";
    private static final Clock NOW = Clock.fixed(Instant.parse("2030-06-01T00:00:00Z"), ZoneOffset.UTC);

    private final Keyring keyring = new Keyring(Map.of("RIGHT", PASSPHRASE, "WRONG", "keyring barley"), NOW);

    @TempDir
    private Path folder;

    private OpenSshTools tools;

    @BeforeEach
    void findTools() {
        tools = new OpenSshTools(folder);
    }

    @AfterEach
    void endAgents() {
        tools.close();
    }

    @ParameterizedTest
    @CsvSource({"ed25519, RFC4716", "ecdsa, PEM", "ecdsa, PKCS8"})
    void anEncryptedKeyNeedsItsPassphrase(String type, String format) throws Exception {
        Path key = tools.key("key", "-t", type, "-m", format, "-N", PASSPHRASE);

        assertThat(faults(key, variable("RIGHT"))).isEmpty();
        assertOnlyFault(faults(key, Optional.empty()), Cause.ENCRYPTED, "names none");
        assertOnlyFault(faults(key, variable("WRONG")), Cause.ENCRYPTED, "does not open it");
        assertOnlyFault(faults(key, variable("UNSET")), Cause.ENCRYPTED, "UNSET");
    }

    /** About eight of these pass the check of the padding. */
    @Test
    void noWrongPassphraseGetsNoiseToTheParser() throws Exception {
        String pem = Files.readString(tools.key("key", "-t", "ecdsa", "-m", "PEM", "-N", PASSPHRASE));

        for (int i = 0; i < 2000; i++) {
            String wrong = "wrong" + i;
            assertThatThrownBy(() -> TraditionalPem.decrypted(pem, wrong)).isInstanceOf(GeneralSecurityException.class);
        }
    }

    @Test
    void aKeyStaysOpenWithoutItsPassphraseUntilItsFileChanges() throws Exception {
        Path key = tools.key("key", "-N", PASSPHRASE);
        Path store = folder.resolve("store");
        Optional<SecretSource> passphrase = Optional.of(new SecretSource.SecretFile(store));
        Files.writeString(store, "keyring barley");
        assertOnlyFault(faults(key, passphrase), Cause.ENCRYPTED, "does not open it");

        Files.writeString(store, PASSPHRASE + "\n");
        assertThat(faults(key, passphrase)).isEmpty();
        Files.delete(store);
        assertThat(faults(key, passphrase)).isEmpty();

        Files.writeString(key, Files.readString(tools.key("next", "-N", PASSPHRASE)));
        assertOnlyFault(faults(key, passphrase), Cause.ENCRYPTED, "is not there");
    }

    @Test
    void saysWhyAFileIsUnreadable() throws Exception {
        Path key = tools.key("key");
        String text = Files.readString(key);

        assertUnreadable(folder.resolve("missing"), "no such file");
        assertUnreadable(folder, "not a regular file");
        assertUnreadable(Files.writeString(folder.resolve("empty"), ""), "not a private key");
        assertUnreadable(Files.writeString(folder.resolve("large"), text.repeat(200)), "larger than 64 KiB");
        assertUnreadable(Files.writeString(folder.resolve("cut"), text.substring(0, 200)), "damaged");
        assertUnreadable(OpenSshTools.publicHalf(key), "is a public key");
        assertThat(faults(Files.writeString(key, text.replace("\n", "\r\n")), Optional.empty()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "20300101:20300531, expired at 2030-05-31T00:00:00Z",
        "20300602:20310101, is not valid before 2030-06-02T00:00:00Z"
    })
    void namesTheDateOfACertificateOutsideItsPeriod(String period, String detail) throws Exception {
        Path key = tools.key("key");
        Path certificate = tools.certify(key, tools.key("authority"), "-V", period);

        assertThat(faults(key, Optional.empty()))
                .containsExactly(new KeyFault(Cause.EXPIRED, "the certificate " + certificate, detail));
    }

    @Test
    void aCertificateOfAnOlderKeyIsNamed() throws Exception {
        Path key = tools.key("key");
        Files.move(tools.certify(tools.key("older"), tools.key("authority")), folder.resolve("key-cert.pub"));

        assertOnlyFault(faults(key, Optional.empty()), Cause.UNREADABLE, "belongs to none");
    }

    @Test
    void anEncryptedKeyThatTheAgentHoldsIsNoFault() throws Exception {
        Path key = tools.key("key");
        Path agent = tools.agent(key);
        tools.run("ssh-keygen", "-p", "-a", "1", "-P", "", "-N", PASSPHRASE, "-f", key.toString());
        Files.delete(OpenSshTools.publicHalf(key));

        assertThat(faultsWithAgent(agent.toString(), key)).isEmpty();
    }

    @Test
    void saysWhyAnAgentIsOfNoUse() throws Exception {
        assertOnlyFault(faultsWithAgent("$SSH_AUTH_SOCK"), Cause.NO_AGENT, "$SSH_AUTH_SOCK is not set");
        assertOnlyFault(faultsWithAgent(folder.resolve("gone").toString()), Cause.NO_AGENT, "cannot be asked");
        assertOnlyFault(faultsWithAgent(tools.agent().toString()), Cause.NO_AGENT, "holds no key");
    }

    @Test
    void anOldServerIsOfferedOnlyTheSignatureThatItKnows() throws Exception {
        Path file = tools.key("key", "-t", "rsa", "-b", "1024");
        PublicHalf certificate = PublicHalf.parse(Files.readString(tools.certify(file, tools.key("authority"))))
                .orElseThrow();

        assertThat(certificate.plain().signaturesFor("OpenSSH_6.6.1p1 Ubuntu-2"))
                .containsExactly("ssh-rsa");
        assertThat(certificate.plain().signaturesFor("OpenSSH_7.4")).startsWith("rsa-sha2-512");
        assertThat(certificate.signaturesFor("OpenSSH_7.4")).containsExactly("ssh-rsa");
        assertThat(certificate.signaturesFor("OpenSSH_10.0p2")).startsWith("rsa-sha2-512");
    }

    private void assertUnreadable(Path file, String detail) {
        assertOnlyFault(faults(file, Optional.empty()), Cause.UNREADABLE, detail);
    }

    private static void assertOnlyFault(List<KeyFault> faults, Cause cause, String detail) {
        assertThat(faults).singleElement().satisfies(fault -> {
            assertThat(fault.cause()).isEqualTo(cause);
            assertThat(fault.text()).contains(detail).doesNotContain("keyring ");
        });
    }

    private List<KeyFault> faults(Path key, Optional<SecretSource> passphrase) {
        return keyring.offers(new LoginKeys(List.of(key), List.of(), passphrase, Optional.empty(), false))
                .faults();
    }

    private List<KeyFault> faultsWithAgent(String agent, Path... keys) {
        return keyring.offers(new LoginKeys(List.of(keys), List.of(), Optional.empty(), Optional.of(agent), false))
                .faults();
    }

    private static Optional<SecretSource> variable(String name) {
        return Optional.of(new SecretSource.SecretVariable(name));
    }
}
