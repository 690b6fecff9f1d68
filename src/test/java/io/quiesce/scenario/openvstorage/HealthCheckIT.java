package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The health check starts stopped services in order, asks about those that stay down, and leaves vPools clean. */
@Tag(Part.LAB)
class HealthCheckIT extends ScenarioIT {

    private static final Map<String, Object> CHECK =
            Map.of("cluster", LabHosts.CLUSTER, "reason", "after the power work", "drainLimit", "PT5S");

    /** The machine id of ovs-e2, which appears in the names of its storagedrivers. */
    private static final String E2_MACHINE_ID = "eV6nJt1MoKi9DpSx";

    private Run check() {
        return start("open-vstorage-health-check", CHECK);
    }

    private List<String> effects(String effect) {
        return hosts.effects(effect).stream()
                .map(one -> one.node() + " " + one.object())
                .toList();
    }

    private List<String> journals(String text) {
        return hosts.nodes().stream()
                .flatMap(node -> hosts.journal(node).stream())
                .filter(line -> line.contains(text))
                .toList();
    }

    @Test
    void startsAgainOnlyWhatIsDown() {
        byHand("ovs-m2", "service memcached stop; service nginx stop");

        Run run = check();

        assertThat(run.end()).isEqualTo("End_ServicesAndVPoolsAreHealthy");
        assertThat(effects("service started")).containsExactlyInAnyOrder("ovs-m2 memcached", "ovs-m2 nginx");
        assertThat(effects("service stopped")).as("only those stopped by hand").hasSize(2);
        assertThat(journals("truncate")).as("two vPools on five nodes").hasSize(10);
        assertThat(leases()).isZero();
        assertThat(notes(run)).anySatisfy(note -> assertThat(note).startsWith("ovs-m2: start memcached worked"));
    }

    @Test
    void aServiceThatNeverStartsIsAcceptedWithABugReportAndItsLog() {
        hosts.fault("ovs-e1", "service-will-not-start", Map.of("service", "ovs-workers"));
        Run run = check();
        assertThat(run.shown("Task_ResolveServices", "services").asText()).contains("ovs-e1", "ovs-workers");
        run.decide("operator", "Task_ResolveServices", "accept");
        assertThat(run.end()).isEqualTo("End_ServicesAndVPoolsHaveOpenIssues");

        Map<String, String> files = archive("auditor", run, "");

        assertThat(files.get("logs/ovs-e1/upstart/ovs-workers.log")).isNotBlank();
        assertThat(files.get("report.md"))
                .isEqualTo(new String(desk("auditor").file(report(run, "1.md")), StandardCharsets.UTF_8))
                .contains("| `fault` | `ovs-e1` | `ovs-workers` |")
                .contains("| `openvstorage-core` | `2.6.0-eugene.30` | `ovs-m1,", "| `ovs-b2` | `backend` |")
                .contains("| `operator` | `accept` | `because of the test` |")
                .contains("service ovs-workers start", "- `logs/ovs-e1/upstart/ovs-workers.log`");
        assertThat(notes(run)).anySatisfy(note -> assertThat(note).startsWith("Bug report 1 was written"));
        assertThat(desk("editor").get(report(run, "1.zip")).status()).isEqualTo(403);
        assertThat(desk("auditor").get(report(run, "2.zip")).status()).isEqualTo(404);
    }

    @Test
    void aMaskedBugReportTellsNoNameAndNoAddressEvenOfASilentNode() {
        hosts.fault("ovs-m2", "service-will-not-start", Map.of("service", "rabbitmq-server"));
        byHand("ovs-m2", "service rabbitmq-server stop");
        hosts.fault("ovs-e2", "unreachable", Map.of());
        Run run = check();
        assertThat(run.shown("Task_ResolveServices", "services").asText()).contains("ovs-e2");
        run.decide("operator", "Task_ResolveServices", "abandon");
        assertThat(run.end()).isEqualTo("End_ServicesAndVPoolsHaveOpenIssues");

        Map<String, String> unmasked = archive("operator", run, "");
        Map<String, String> masked = archive("operator", run, "?masked=true");

        assertThat(masked).hasSameSizeAs(unmasked);
        assertThat(unmasked.toString()).contains("ovs-m2", run.id());
        assertThat(unmasked.get("report.md"))
                .contains("did not answer when this was written: 1", "(Connection refused)`: `logs/ovs-e2`")
                .contains("| `ovs-e2` | `extra` | `not known` |");
        assertThat(masked.toString())
                .contains("node-2", "rabbit@node-2")
                .doesNotContain(run.id(), LabHosts.CLUSTER)
                .doesNotContain(byHand("ovs-e1", "cat /etc/openvstorage_id").strip(), E2_MACHINE_ID)
                .doesNotContainPattern("(?i)\\bovs-[mbe]\\d")
                .doesNotContainPattern("vpool\\d")
                .doesNotContainPattern("\\b10\\.\\d+\\.\\d+\\.\\d+");
    }

    private Desk desk(String person) {
        return new Desk(port, person);
    }

    private static String report(Run run, String file) {
        return "/runs/" + run.id() + "/reports/" + file;
    }

    /** Returns the files in the archive of a run's first bug report, by path. */
    private Map<String, String> archive(String person, Run run, String query) {
        Map<String, String> files = new TreeMap<>();
        byte[] archive = desk(person).file(report(run, "1.zip" + query));
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    @Test
    void restartsTheBrokerThatLostSightOfTheOthersAndNoOther() {
        hosts.fault("ovs-m3", "partition", Map.of());

        assertThat(check().end()).isEqualTo("End_ServicesAndVPoolsAreHealthy");

        assertThat(effects("service started")).containsExactly("ovs-m3 rabbitmq-server");
    }

    @Test
    void aMountThatHangsIsPutBeforeAPersonAndHoldsNothingUp() {
        hosts.fault("ovs-e1", "hung-fuse", Map.of("vpool", "vpool1"));
        Run run = check();

        assertThat(run.shown("Task_ResolveServices", "services").asText())
                .contains("ovs-e1", "vPool vpool1", "stale")
                .doesNotContain("vPool vpool2");
        run.decide("operator", "Task_ResolveServices", "abandon");
        assertThat(run.end()).isEqualTo("End_ServicesAndVPoolsHaveOpenIssues");
        assertThat(notes(run)).noneMatch(note -> note.startsWith("Left behind"));
    }
}
