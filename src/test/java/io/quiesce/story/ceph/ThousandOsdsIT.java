package io.quiesce.story.ceph;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.SeriesStory;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.LargeCeph;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each Ceph runbook reaches its end on 1,008 OSDs and 32,768 PGs, with its real scripts and the default timeouts. */
@Tag(Part.LAB)
class ThousandOsdsIT extends Story<LargeCeph> {

    private static final String NODE = """
                    - name: %s
                      address: 127.0.0.1
                      port: %d
                      roles: [osd]
                      power: { redfish: { url: "https://127.0.0.1:%d", user: admin, password-file: no-password } }
            """;
    private static final String CLIENT = "        - name: ce-c1\n";

    @TempDir
    static Path folder;

    ThousandOsdsIT() {
        super(clock -> new LargeCeph(clock, folder));
    }

    @Override
    public String inventory() {
        String further = LargeCeph.HOSTS.stream()
                .skip(LargeCeph.SERVERS.size())
                .map(host -> NODE.formatted(host, 20_000 + number(host), 21_000 + number(host)))
                .collect(joining());
        return super.inventory().replace(CLIENT, further + CLIENT);
    }

    private static int number(String host) {
        return LargeCeph.HOSTS.indexOf(host);
    }

    @AfterEach
    void noScriptHasMissedItsDeadline() {
        assertThat(hosts.timedOut()).isEmpty();
    }

    @Test
    void shutdownAndRestart() {
        start("ceph-shutdown").approve().endsAt("End_ClusterIsOff");
        assertThat(hosts.off()).containsExactlyInAnyOrderElementsOf(LargeCeph.HOSTS);

        start("ceph-restart").approve().endsWithoutLossAt("End_ClusterIsBack");
    }

    @Test
    void stopAndStartOfAHost() {
        start("ceph-stop-host", Map.of("node", "ce-1")).approve().endsAt("End_HostIsOff");
        assertThat(hosts.off()).containsExactly("ce-1");

        start("ceph-start-host", Map.of("node", "ce-1")).approve().endsWithoutLossAt("End_HostIsBack");
    }

    /** Each turn is a run of {@code ceph-reboot-host}, and costs the same. */
    @Test
    void rollingReboot() {
        start("ceph-rolling-reboot", Map.of("onlyNodes", "ce-2, ce-42", "patch", true))
                .approve()
                .endsWithoutLossAt(SeriesStory.DONE);

        assertThat(hosts.changes("reboot")).containsExactlyInAnyOrder("ce-2", "ce-42");
    }
}
