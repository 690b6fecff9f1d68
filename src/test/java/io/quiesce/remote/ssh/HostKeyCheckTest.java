package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.SshOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Host certificates that a listed authority has signed, and that still must not count. */
class HostKeyCheckTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "-n m1, a user's certificate",
        "-h -n m2, principals",
        "-h -n m1 -V 20200101:20200102, valid before",
        "-h -n m1 -V +1d:+2d, valid after",
        "-h -n m1 -O critical:odd=1, critical options",
        "-h -n m1 -t ssh-rsa, signed with ssh-rsa"
    })
    void aFlawedCertificateLeavesTheHostUnknown(String options, String flaw) throws Exception {
        assertUnknown(certificate(options), flaw);
    }

    @Test
    void aCertificateCountsOnlyAsItWasSigned() throws Exception {
        byte[] certificate = certificate("-h -n m1");
        assertThat(check().verify("m1", 22, new Buffer.PlainBuffer(certificate).readPublicKey()))
                .isTrue();

        // the nonce follows the type
        certificate[45] ^= 1;
        assertUnknown(certificate, "Signature verification failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host.pub", "host-cert.pub", "authority.pub"})
    void aHostIsRevokedByItsKeyItsCertificateOrItsAuthority(String file) throws Exception {
        byte[] certificate = certificate("-h -n m1");
        String revoked = "@revoked * " + Files.readString(folder.resolve(file));
        Files.writeString(folder.resolve("known"), revoked, StandardOpenOption.APPEND);
        HostKeyCheck check = check();

        assertThat(check.verify("m1", 22, new Buffer.PlainBuffer(certificate).readPublicKey()))
                .isFalse();
        assertThat(Objects.requireNonNull(check.refusal()).reason()).isEqualTo(Reason.HOST_KEY_CHANGED);
    }

    @Test
    void aCertificateOfAnotherAuthorityLeavesTheHostUnknown() throws Exception {
        byte[] certificate = certificate("-h -n m1");
        Path other = OpenSshTools.publicHalf(new OpenSshTools(folder).key("other"));
        Files.writeString(folder.resolve("known"), "@cert-authority * " + Files.readString(other));

        assertUnknown(certificate, "no @cert-authority line");
    }

    private void assertUnknown(byte[] certificate, String flaw) throws Exception {
        HostKeyCheck check = check();

        assertThat(check.verify("m1", 22, new Buffer.PlainBuffer(certificate).readPublicKey()))
                .isFalse();
        NotStarted refusal = Objects.requireNonNull(check.refusal());
        assertThat(refusal.reason()).isEqualTo(Reason.HOST_KEY_UNKNOWN);
        assertThat(refusal.why()).contains(flaw);
    }

    private byte[] certificate(String options) throws Exception {
        OpenSshTools tools = new OpenSshTools(folder);
        Path authority = tools.key("authority", "-t", "rsa", "-b", "1024");
        Files.writeString(
                folder.resolve("known"), "@cert-authority m* " + Files.readString(OpenSshTools.publicHalf(authority)));
        Path file = tools.certify(tools.key("host"), authority, options.split(" "));
        return Base64.getDecoder().decode(Files.readString(file).split(" ")[1]);
    }

    private HostKeyCheck check() throws Exception {
        SshOptions options = new SshOptions(folder.resolve("key"), folder.resolve("known"), Duration.ofSeconds(1));
        return new HostKeyCheck("c/m1", "m1", 22, options, new KnownHostsFiles());
    }
}
