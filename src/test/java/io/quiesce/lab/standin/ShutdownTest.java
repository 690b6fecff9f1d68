package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulated shutdown records, once, when the node will go down. */
@Tag(Part.LAB)
class ShutdownTest {

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.ovsLab(directory.resolve("ovsLab"));

    private JsonNode power(String node) throws IOException {
        return new ObjectMapper().readTree(lab.text(node + "/power.json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"reboot", "shutdown -r now", "systemctl reboot"})
    void eachWayToRebootSchedulesOne(String line, @TempDir Path other) {
        SimulatedCluster plain = SimulatedCluster.hostsLab(other);

        assertThat(plain.on("db-1", line + "; " + line + "; systemctl is-system-running")
                        .out())
                .isEqualTo("stopping\n");
        assertThat(plain.effects("db-1")).containsExactly("reboot requested db-1");
        assertThat(plain.text("db-1/power.json")).contains("\"reboots\": true");
    }

    @Test
    void stopsServicesAtOnceAndSchedulesThePowerOff() throws IOException {
        double before = System.currentTimeMillis() / 1000.0;
        assertThat(lab.exitCode("ovs-e1", "nohup sh -c 'sleep 0.1; shutdown -h now' >/dev/null 2>&1 </dev/null"))
                .isZero();
        double after = System.currentTimeMillis() / 1000.0;

        assertThat(power("ovs-e1").get("power").asText()).isEqualTo("on");
        assertThat(power("ovs-e1").get("goingDownAt").asDouble()).isBetween(before + 0.2, after + 5);
        assertThat(lab.effects("ovs-e1")).containsExactly("shutdown requested ovs-e1");
        assertThat(lab.output("ovs-e1", "status ovs-workers")).isEqualTo("ovs-workers stop/waiting\n");
    }

    @Test
    void doesNothingNewTheSecondTime() throws IOException {
        lab.on("ovs-e1", "shutdown -h now");
        double first = power("ovs-e1").get("goingDownAt").asDouble();
        lab.on("ovs-e1", "shutdown -P now");

        assertThat(power("ovs-e1").get("goingDownAt").asDouble()).isEqualTo(first);
        assertThat(lab.effects("ovs-e1")).hasSize(1);
    }

    @Test
    void canBeIgnoredByTheNode() throws IOException {
        lab.faults("ovs-e1", "{\"ignores-shutdown\": {}}");

        assertThat(lab.exitCode("ovs-e1", "shutdown -h now")).isZero();
        assertThat(power("ovs-e1").get("goingDownAt").isNull()).isTrue();
        assertThat(lab.effects("ovs-e1")).containsExactly("shutdown ignored ovs-e1");
    }

    @Test
    void waitsForItsTimeAndCanBeTakenBack() throws IOException {
        assertThat(lab.output("ovs-e2", "shutdown -h +1; systemctl is-active ovs-workers; shutdown -c"))
                .isEqualTo("active\n");

        assertThat(power("ovs-e2").get("goingDownAt").isNull()).isTrue();
        assertThat(lab.effects("ovs-e2")).containsExactly("shutdown requested ovs-e2", "shutdown cancelled ovs-e2");
    }
}
