package io.quiesce.stacks.vxvm.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupProgramsTest {

    @Test
    void takesTheProgramOfEachCommandLineAndNotItsArguments() {
        List<String> lines = List.of(
                "#Resource Attribute System Value",
                "app Group global web",
                "app Type global Application",
                "app MonitorProcesses global /usr/sbin/httpd -f /etc/vim  /opt/bin/rotate",
                "db Group global ora",
                "db Type global Oracle",
                "ip Group global ora",
                "ip Type global IP");

        assertThat(GroupPrograms.parse(lines).programs())
                .isEqualTo(Map.of("app", Set.of("httpd", "rotate"), "db", Set.of("oracle", "ora_"), "ip", Set.of()));
    }

    @Test
    void thePathOfAShareIsAnExportAndNoProgram() {
        List<String> lines = List.of(
                "#Resource Attribute System Value",
                "public Group global nfs",
                "public Type global Share",
                "public PathName global /data/public/",
                "blank Group global nfs",
                "blank Type global Share",
                "blank PathName global");

        assertThat(GroupPrograms.parse(lines))
                .isEqualTo(new ResourceClaims(Map.of(), Map.of("public", Set.of("/data/public"), "blank", Set.of())));
    }
}
