package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.StoryInventory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.ScriptedVcs;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Measures how the shutdown and the restart of a cluster under VCS grow with its nodes. The hosts answer at once. */
class WholeClusterBench extends Story<ScriptedVcs> {

    private static final String APPLICATIONS = "      applications:\n        - { name: batch,";
    private static final String NODE = """
                    - name: vb-%1$d
                      address: 127.0.0.1
                      port: 104%1$02d
                      roles: [member]
                      power: { redfish: { url: "https://127.0.0.1:105%1$02d", user: admin, password-file: no-password } }
            """;

    @Autowired
    private StoryWire wire;

    @Autowired
    private Clock clock;

    WholeClusterBench() {
        super(ScriptedVcs::new);
    }

    /** The first size only loads the classes. */
    @ParameterizedTest
    @ValueSource(ints = {8, 4, 16, 32})
    void goesOffAndComesBack(int size) {
        String further =
                IntStream.rangeClosed(3, size).mapToObj(NODE::formatted).collect(Collectors.joining());
        saveInventory(StoryInventory.USUAL.replace(APPLICATIONS, further + APPLICATIONS));
        hosts = new ScriptedVcs(
                clock, IntStream.rangeClosed(1, size).mapToObj(n -> "vb-" + n).toArray(String[]::new));
        wire.connect(hosts);

        measure("vxvm-shutdown", "End_ClusterIsOff");
        measure("vxvm-restart", "End_ClusterIsBack");

        assertThat(hosts.nodes()).hasSize(size).allMatch(hosts::isMounted);
    }

    private void measure(String runbook, String end) {
        Duration before = processorTime();
        StoryRun run = start(runbook).approve();
        run.endsAt(end);
        System.out.printf(
                Locale.ROOT,
                "%s of %d nodes: %d commands, %.1f s of processor time%n",
                runbook,
                hosts.nodes().size(),
                jdbc.sql("select count(*) from command where root_id = ?")
                        .param(run.id())
                        .query(Long.class)
                        .single(),
                processorTime().minus(before).toMillis() / 1e3);
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
