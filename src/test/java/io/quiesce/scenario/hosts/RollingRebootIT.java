package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plain hosts of the lab are patched and rebooted in turn, in real time. */
@Tag(Part.LAB)
class RollingRebootIT extends ScenarioIT {

    @Override
    public String cluster() {
        return "hosts-lab";
    }

    /** The time of the first or the last command of a host's run. */
    private OffsetDateTime command(Run series, String host, String which) {
        String sql =
                "select %s from command c join child_run r on r.child_id = c.root_id where r.parent_id = ? and r.turn = ?";
        return jdbc.sql(sql.formatted(which))
                .params(series.id(), "run/1/" + host)
                .query(OffsetDateTime.class)
                .single();
    }

    @Test
    void eachHostIsBackBeforeTheNextGoes() {
        Run run = start("hosts-rolling-reboot", Map.of("cluster", cluster(), "reason", "patch day", "patch", true));
        run.approve();

        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo("End_NodesAreRebooted");
        assertThat(hosts.effects().stream()
                        .filter(effect -> effect.effect().startsWith("node "))
                        .map(effect -> effect.node() + ": " + effect.effect()))
                .containsExactly("db-1: node off", "db-1: node on", "db-2: node off", "db-2: node on");
        assertThat(leases()).isZero();
        assertThat(command(run, "db-2", "min(c.sent_at)")).isAfter(command(run, "db-1", "max(c.ended_at)"));
    }
}
