package io.quiesce.stacks.vxvm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script by which a node joins under VCS, run by a real shell that has nothing but simulated programs. */
class JoinScriptTest {

    @TempDir
    Path home;

    @BeforeEach
    void aNodeOnWhichVcsRunsAndCvmIsOffline() throws IOException {
        for (String real : List.of("env", "sh", "cat", "tr")) {
            program(real, "exec " + Path.of("/usr/bin", real).toRealPath() + " \"$@\"");
        }
        program("awk", awkWithRedirectedLogs());
        program("timeout", "shift 3; exec \"$@\"");
        program("sleep", "exit 0");
        program("hasys", "cat \"$home/engine\"");
        program("hastart", "echo hastart >> \"$home/effects\"; echo $QUIESCE_COMMAND >> \"$home/mark\"");
        program(
                "hagrp",
                "if [ \"$1\" = -state ]; then cat \"$home/group\"; else echo \"hagrp $*\" >> \"$home/effects\"; fi");
        file("engine", "RUNNING\n");
        file("group", "OFFLINE\n");
        file("effects", "");
        file("mark", "");
    }

    @Test
    void bringsCvmOnline() throws Exception {
        assertJoinsBy("hagrp -online cvm -sys vx1");
    }

    @Test
    void startsTheEngineThatDoesNotRunAndWaitsForIt() throws Exception {
        file("engine", "VCS ERROR V-16-1-10600 Cannot connect to VCS engine\n");
        program("hastart", "echo hastart >> \"$home/effects\"; echo RUNNING > \"$home/engine\"");

        assertJoinsBy("hastart", "hagrp -online cvm -sys vx1");
    }

    @Test
    void readsTheStateAlsoWhenHasysPrintsATable() throws Exception {
        file("engine", "#System Attribute Value\nvx1 SysState RUNNING\n");

        assertJoinsBy("hagrp -online cvm -sys vx1");
    }

    @Test
    void doesNotBringCvmOnlineIfVcsDoesNotComeUp() throws Exception {
        file("engine", "REMOTE_BUILD\n");

        assertThat(join()).isEqualTo(1);

        assertThat(effects()).containsExactly("hastart");
        assertThat(Files.readString(home.resolve("err"))).isEqualTo("VCS was started and does not run yet\n");
    }

    @Test
    void saysWhyVcsDoesNotComeUp() throws Exception {
        file("engine", "EXITED\n");
        file("engine_A.log", "2026/12/19 09:00:00 VCS ERROR V-16-1-1 an old one\n");
        file("vxfen.log", "Sun Dec 20 2026 VXFEN vxfenconfig ERROR V-11-2-1043 Detected a preexisting split brain.\n");
        program(
                "hastart",
                "echo '2026/12/20 09:00:00 VCS CRITICAL V-16-1-10037 VxFEN driver not configured.' >> \"$home/engine_A.log\"");

        assertThat(join()).isEqualTo(1);

        assertThat(Files.readString(home.resolve("err")))
                .isEqualTo("VCS was started and does not run yet"
                        + "; VCS: 2026/12/20 09:00:00 VCS CRITICAL V-16-1-10037 VxFEN driver not configured."
                        + "; I/O fencing: Sun Dec 20 2026 VXFEN vxfenconfig ERROR V-11-2-1043 Detected a preexisting split"
                        + " brain.\n");
    }

    @Test
    void startsVcsBySystemdWhereThatManagesIt() throws Exception {
        file("engine", "EXITED\n");
        program(
                "systemctl",
                "[ $1 = status ] && exit 3; echo \"systemctl $*\" >> \"$home/effects\"; echo RUNNING > \"$home/engine\"");

        assertJoinsBy("systemctl --no-block start vcs", "hagrp -online cvm -sys vx1");
    }

    /** The unit still counts as active after hastop (0), does not exist (4), or is inactive (3) and fails to start. */
    @ParameterizedTest
    @ValueSource(strings = {"exit 0", "exit 4", "[ $1 = status ] && exit 3; exit 5"})
    void startsVcsItselfWhereSystemdDoesNot(String systemctl) throws Exception {
        file("engine", "EXITED\n");
        program("systemctl", systemctl);
        program("hastart", "echo hastart >> \"$home/effects\"; echo RUNNING > \"$home/engine\"");

        assertJoinsBy("hastart", "hagrp -online cvm -sys vx1");
    }

    @Test
    void waitsUntilAFreshEngineHasProbedTheGroupOnThisNode() throws Exception {
        file("summary", "B  cvm vx1 N N OFFLINE\n");
        program("hastatus", "cat \"$home/summary\"; echo 'B  cvm vx2 N N OFFLINE'; echo 'B  web vx1 N N OFFLINE'");
        program("sleep", "echo sleep >> \"$home/effects\"; echo 'B  cvm vx1 Y N OFFLINE' > \"$home/summary\"");

        assertJoinsBy("sleep", "hagrp -online cvm -sys vx1");
    }

    @Test
    void leavesVcsAloneIfItJoinsByItself() throws Exception {
        file("group", "OFFLINE|STARTING\n");
        assertThat(join()).isZero();
        file("group", "ONLINE\n");
        assertThat(join()).isZero();

        assertThat(effects()).isEmpty();
    }

    /** An abort ends every process that carries the mark of the command. The stand-in for hastart logs its mark. */
    @Test
    void startsVcsWithoutTheMarkOfTheCommand() throws Exception {
        file("engine", "\n");
        join();

        assertThat(Files.readString(home.resolve("mark"))).isEqualTo("\n");
    }

    /** Returns an awk wrapper that reads the node's log files from the test's home directory. */
    private static String awkWithRedirectedLogs() throws IOException {
        return """
                awk=%s
                for argument; do last=$argument; done
                case $last in
                  /var/*/engine_A.log) last=$home/engine_A.log;;
                  /var/*/vxfen.log) last=$home/vxfen.log;;
                  *) exec $awk "$@";;
                esac
                if [ "$1" = -v ]; then exec $awk -v "$2" "$3" "$last"; else exec $awk "$1" "$last"; fi
                """.formatted(Path.of("/usr/bin/awk").toRealPath());
    }

    private int join() throws IOException, InterruptedException {
        ScriptedCommandRunner nodes = new ScriptedCommandRunner().when(".*").prints("");
        new Clustering(nodes).join(new Target("vx", "vx1"), Actor.VCS, "cvm", "vx1");
        Command act = nodes.asked().get(0).command();
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", impatient(act.line()));
        shell.environment().clear();
        shell.environment().put("PATH", home.resolve("bin").toString());
        shell.environment().put("QUIESCE_COMMAND", act.id());
        shell.redirectOutput(home.resolve("out").toFile());
        shell.redirectError(home.resolve("err").toFile());
        Process process = shell.start();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    /** Cuts the script's retries, which would take five minutes. */
    private static String impatient(String script) {
        assertThat(script).contains("-gt 150 ");
        return script.replace("-gt 150 ", "-gt 2 ");
    }

    private List<String> effects() throws IOException {
        return Files.readAllLines(home.resolve("effects"));
    }

    private void file(String name, String text) throws IOException {
        Files.writeString(home.resolve(name), text);
    }

    private void program(String name, String body) throws IOException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        Path program = Files.writeString(bin.resolve(name), "#!/bin/sh\nhome=" + home + "\n" + body + "\n");
        program.toFile().setExecutable(true);
    }

    private void assertJoinsBy(String... commands) throws IOException, InterruptedException {
        assertThat(join()).isZero();
        assertThat(effects()).containsExactly(commands);
    }
}
