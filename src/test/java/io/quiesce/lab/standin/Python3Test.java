package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Python script sees its node, not this machine. A decoy that only prints plays the machine's programs. */
@Tag(Part.LAB)
class Python3Test {

    @TempDir
    static Path directory;

    private static SimulatedCluster lab;
    private static Path decoy;

    @BeforeAll
    static void seed() throws IOException {
        lab = SimulatedCluster.hostsLab(directory.resolve("hostsLab"));
        decoy = Files.writeString(directory.resolve("decoy"), "#!/bin/sh\necho reached\n");
        Files.setPosixFilePermissions(decoy, PosixFilePermissions.fromString("rwx------"));
    }

    private static Answer python(String script) {
        return lab.on("db-1", "python3 - " + decoy, "import os, subprocess, sys\ndecoy = sys.argv[1]\n" + script);
    }

    @Test
    void endsAsPythonDoes() {
        assertThat(lab.on("db-1", "echo 3 | python3 -c 'import sys; print(input(), sys.argv[1])' x"))
                .isEqualTo(new Answer(0, "3 x\n", ""));
        assertThat(python("sys.exit('no')")).isEqualTo(new Answer(1, "", "no\n"));
        assertThat(python("sys.exit(69)").code()).isEqualTo(69);
        assertThat(python("1 / 0").err()).contains("ZeroDivisionError").doesNotContain("standins");
    }

    @Test
    void importsFilesBesideTheScriptEvenIfTheLabHasModulesOfTheirNames() {
        String script =
                "import hosts, paths\nprint(hosts.NAME, paths.NAME, float(open('/proc/uptime').read().split()[0]))";

        Answer answer = lab.on(
                "db-1",
                "d=$(mktemp -d); cat > $d/main.py; echo NAME = 1 > $d/hosts.py; echo NAME = 2 > $d/paths.py; python3 $d/main.py",
                script);

        assertThat(answer).isEqualTo(new Answer(0, "1 2 86400.0\n", ""));
    }

    @Test
    void hasTheFilesAndTheNameOfItsNode() {
        Answer answer = python("""
                import pathlib, shutil, socket, tempfile
                with tempfile.TemporaryDirectory() as folder:
                    shutil.copy('/etc/hostname', folder + '/name')
                    os.makedirs('/var/lib/kept')
                    shutil.move(folder + '/name', '/var/lib/kept')
                print(pathlib.Path('/var/lib/kept/name').read_text().strip(), socket.gethostname(), os.path.exists(decoy))
                """);

        assertThat(answer).isEqualTo(new Answer(0, "db-1 db-1 False\n", ""));
        assertThat(lab.text("db-1/root/var/lib/kept/name")).isEqualTo("db-1\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "subprocess.run(['hostname'])",
                "subprocess.run(['/usr/bin/hostname'], env={})",
                "subprocess.run('hostname', shell=True, env={'PATH': '/usr/bin:/bin'})",
                "import shutil; subprocess.run(['sudo', '-n', shutil.which('hostname')])",
                "os.system('hostname')",
                "os.execvp('hostname', ['hostname'])"
            })
    void startsTheProgramsOfItsNode(String script) {
        assertThat(python(script)).isEqualTo(new Answer(0, "db-1\n", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "subprocess.run([decoy])",
                "subprocess.run(['decoy'], env={'PATH': os.path.dirname(decoy)})",
                "subprocess.run([os.path.relpath(decoy)])",
                "subprocess.run(['timeout', '5', decoy])",
                "subprocess.run('true;' + decoy, shell=True)",
                "os.system(decoy)",
                "print(os.popen(decoy).read())",
                "os.execv(decoy, ['decoy'])",
                "os.environ['PATH'] = os.path.dirname(decoy); os.execvp('decoy', ['decoy'])",
                "os.posix_spawn(decoy, ['decoy'], {})"
            })
    void startsNoProgramOfTheMachine(String script) {
        Answer answer = python(script);

        assertThat(answer.out()).isEmpty();
        assertThat(answer.err()).containsAnyOf("PermissionError", "FileNotFoundError");
    }

    @Test
    void hasNoNetwork() throws IOException {
        try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(python("import socket; socket.socket().connect(('127.0.0.1', %d))".formatted(own.getLocalPort()))
                            .err())
                    .contains("refused on a simulated node");
        }
    }
}
