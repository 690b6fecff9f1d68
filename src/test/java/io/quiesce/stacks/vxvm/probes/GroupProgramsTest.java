package io.quiesce.stacks.vxvm.probes;

import static org.assertj.core.api.Assertions.assertThat;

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

        assertThat(GroupPrograms.parse(lines))
                .isEqualTo(Map.of("web", Set.of("httpd", "rotate"), "ora", Set.of("oracle", "ora_")));
    }

    @Test
    void aProgramThatVcsOnlyStartsIsNotStoppedWithItsGroup() {
        List<String> lines = List.of(
                "#Resource Attribute System Value",
                "attach Group global web",
                "attach Type global ProcessOnOnly",
                "attach PathName global /bin/sh");

        assertThat(GroupPrograms.parse(lines)).isEqualTo(Map.of("web", Set.of()));
    }
}
