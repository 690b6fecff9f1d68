package io.quiesce.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.command.Command;
import io.quiesce.command.Script;
import io.quiesce.command.ScriptCall;
import io.quiesce.command.ScriptDelivery;
import io.quiesce.command.Target;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kernel keeps a script from this machine's programs and files. A decoy that only prints plays those programs. */
@ExtendWith(WhenTheLabChanges.class)
class ConfinedScriptsIT {

    private static final String AS_SCRIPT = "quiesce_script=; ";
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

    private static void assumeLandlock() throws IOException, InterruptedException {
        assumeTrue(new ProcessBuilder("python3", "-c", ASK_FOR_LANDLOCK).start().waitFor() == 0, "no Landlock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$m/decoy", "PATH=$m; decoy", "timeout 5 $m/decoy", "cd $m; exec ./decoy"})
    void aScriptStartsNoProgramOfTheMachine(String line) throws Exception {
        assumeLandlock();
        assertThat(output(line)).as("outside a script").isEqualTo("reached\n");

        assertThat(output(AS_SCRIPT + line)).contains("Permission denied").doesNotContain("reached");
    }

    @Test
    void aScriptThatNamesAForbiddenProgramIsRefusedOnAnyKernel() throws IOException {
        Script script =
                new Script("scripts/x.sh", "", List.of("sh"), Map.of("scripts/x.sh", "echo /nowhere/sbin/shutdown"));
        Command sent = ScriptDelivery.plain(
                new Target("ceph-lab", "ce-1"),
                Command.read("x", script.name(), Duration.ofSeconds(30)).withScript(new ScriptCall(script, Map.of())));

        try (Session session = client.startSession()) {
            Session.Command command = session.exec(sent.line());
            try (OutputStream in = command.getOutputStream()) {
                in.write(sent.input().getBytes(StandardCharsets.UTF_8));
            }

            assertThat(command.getErrorStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("lab: refused");
        }
    }

    @Test
    void aScriptWritesNoFileOfTheMachine() throws Exception {
        assumeLandlock();

        assertThat(output(AS_SCRIPT + "echo 1 > $m/written")).contains("Permission denied");

        assertThat(machine.resolve("written")).doesNotExist();
    }

    @Test
    void aScriptHasTheProgramsAndFilesOfItsNode() throws IOException {
        String line =
                """
                d=$(mktemp -d) && echo 'say() { echo "$@"; }' > "$d/lib.sh" && mv "$d/lib.sh" . && . ./lib.sh
                say $(ceph health 2>/dev/null) $(cat /etc/hostname | awk '{ print $1 }') $(date -d @0 +%Y) > /dev/stdout
                python3 -c 'print(open("/etc/hostname").read().strip())'
                rm -r "$d"; ls /tmp
                """;

        assertThat(output(AS_SCRIPT + line)).isEqualTo("HEALTH_OK ce-1 1970\nce-1\n");
    }
}
