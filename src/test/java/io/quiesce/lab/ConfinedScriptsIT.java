package io.quiesce.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kernel keeps a script from this machine's programs and files. A decoy that only prints plays those programs. */
@Tag(Part.LAB)
class ConfinedScriptsIT {

    private static final String ASK_FOR_LANDLOCK = "import ctypes; exit(ctypes.CDLL(None).syscall(444, 0, 0, 1) < 1)";

    @TempDir
    static Path directory;

    private static Path machine;
    private static Lab lab;
    private static SSHClient client;

    @BeforeAll
    static void start() throws IOException {
        machine = Files.createDirectory(directory.resolve("machine"));
        Files.writeString(machine.resolve("decoy"), "#!/bin/sh\necho reached\n");
        Files.setPosixFilePermissions(machine.resolve("decoy"), PosixFilePermissions.fromString("rwx------"));
        lab = Lab.start(directory.resolve("lab"), new LabOptions(0.05));
        client = new SSHClient();
        client.loadKnownHosts(lab.knownHosts().toFile());
        client.connect(
                "127.0.0.1",
                lab.cluster("ceph-lab").orElseThrow().node("ce-1").orElseThrow().port());
        client.authPublickey("root", lab.directory().resolve("identity").toString());
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        lab.close();
    }

    private static String output(String line) throws IOException {
        try (Session session = client.startSession()) {
            Session.Command command = session.exec("exec 2>&1; m=" + machine + "; " + line);
            return new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String outputOfScript(String text) throws IOException, InterruptedException {
        assumeTrue(new ProcessBuilder("python3", "-c", ASK_FOR_LANDLOCK).start().waitFor() == 0, "no Landlock");
        return SentScript.output(client, "sh", "m=" + machine + "\n" + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$m/decoy", "PATH=$m; decoy", "timeout 5 $m/decoy", "cd $m; exec ./decoy"})
    void aScriptStartsNoProgramOfTheMachine(String line) throws Exception {
        assertThat(output(line)).as("outside a script").isEqualTo("reached\n");

        assertThat(outputOfScript(line)).contains("Permission denied").doesNotContain("reached");
    }

    @Test
    void aScriptThatNamesAForbiddenProgramIsRefusedOnAnyKernel() throws IOException {
        assertThat(SentScript.output(client, "python3", "print('/nowhere/sbin/shutdown')"))
                .contains("lab: refused");
    }

    @Test
    void aScriptWritesNoFileOfTheMachine() throws Exception {
        assertThat(outputOfScript("echo 1 > $m/written")).contains("Permission denied");

        assertThat(machine.resolve("written")).doesNotExist();
    }

    @Test
    void aScriptHasTheProgramsAndFilesOfItsNode() throws Exception {
        String line = """
                d=$(mktemp -d) && echo 'say() { echo "$@"; }' > "$d/lib.sh" && mv "$d/lib.sh" . && . ./lib.sh
                say $(ceph health 2>/dev/null) $(cat /etc/hostname | awk '{ print $1 }') $(date -d @0 +%Y) > /dev/stdout
                python3 -c 'print(open("/etc/hostname").read().strip())'
                rm -r "$d"; ls /tmp
                """;

        assertThat(outputOfScript(line)).isEqualTo("HEALTH_OK ce-1 1970\nce-1\n");
    }
}
