package io.quiesce.lab.bmc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabBmcAccessTest {

    @TempDir
    Path directory;

    @Test
    void isTheSameAfterARestart() throws Exception {
        LabBmcAccess first = new LabBmcAccess(directory);
        String password = Files.readString(first.passwordFile()).strip();
        String certificate = Files.readString(first.certificate());

        LabBmcAccess second = new LabBmcAccess(directory);

        assertThat(second.admits("admin", password)).isTrue();
        assertThat(Files.readString(second.certificate())).isEqualTo(certificate);
    }

    @Test
    void keepsWhatIsSecretToItsOwner() throws IOException {
        LabBmcAccess access = new LabBmcAccess(directory);

        for (Path secret : List.of(access.passwordFile(), directory.resolve("controllers.key"))) {
            assertThat(Files.getPosixFilePermissions(secret)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void admitsOnlyTheOneUserWithItsPassword() throws IOException {
        LabBmcAccess access = new LabBmcAccess(directory);
        String password = Files.readString(access.passwordFile()).strip();

        assertThat(password).hasSizeGreaterThan(20);
        assertThat(access.admits("admin", password + "x")).isFalse();
        assertThat(access.admits("admin", "")).isFalse();
        assertThat(access.admits("root", password)).isFalse();
    }

    @Test
    void hasAPasswordAndAKeyOfItsOwnInEachLab(@TempDir Path other) throws IOException {
        LabBmcAccess here = new LabBmcAccess(directory);
        LabBmcAccess there = new LabBmcAccess(other);

        assertThat(Files.readString(here.passwordFile())).isNotEqualTo(Files.readString(there.passwordFile()));
        assertThat(Files.readString(here.certificate())).isNotEqualTo(Files.readString(there.certificate()));
    }

    @Test
    void hasASelfSignedCertificateForLoopback() throws Exception {
        X509Certificate certificate =
                (X509Certificate) SelfSigned.readCertificate(new LabBmcAccess(directory).certificate());

        certificate.verify(certificate.getPublicKey());
        certificate.checkValidity();
        assertThat(certificate.getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .containsExactly("127.0.0.1", "localhost");
    }

    @Test
    void isMadeAnewAsAWholeIfHalfOfItIsMissing() throws Exception {
        LabBmcAccess first = new LabBmcAccess(directory);
        String certificate = Files.readString(first.certificate());
        Files.delete(directory.resolve("controllers.key"));

        LabBmcAccess second = new LabBmcAccess(directory);

        assertThat(Files.readString(second.certificate())).isNotEqualTo(certificate);
    }
}
