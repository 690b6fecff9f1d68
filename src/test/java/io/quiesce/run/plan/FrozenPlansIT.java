package io.quiesce.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.PreflightResult;
import io.quiesce.scenario.engines.LeftBehind;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.RejoinPreflightResult;
import io.quiesce.steps.children.SeriesPlan;
import io.quiesce.steps.preflight.DiagramPreflightResult;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The plans that the last release really stored keep their fingerprints, so its runs can go on. */
@Tag(Part.STORIES)
class FrozenPlansIT {

    @ParameterizedTest
    @ValueSource(strings = {LeftBehind.FORMAT_7, LeftBehind.FORMAT_7_OPEN})
    void eachPlanHasTheFingerprintThatWasStoredWithIt(String archive, @TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("lab"));
        LeftBehind.putInto(directory, archive);
        JdbcClient jdbc =
                JdbcClient.create(new DriverManagerDataSource("jdbc:h2:" + directory.resolve("db"), "sa", ""));

        List<Map.Entry<String, String>> plans = jdbc.sql("select hash, body, cluster from plan")
                .query((row, index) -> {
                    PlanDocument plan = PlanDocument.parse(row.getString("body"));

                    return Map.entry(row.getString("hash"), plan.fingerprint(typeOf(row.getString("cluster"), plan)));
                })
                .list();

        assertThat(plans)
                .hasSizeGreaterThan(3)
                .allSatisfy(plan -> assertThat(plan.getValue()).isEqualTo(plan.getKey()));
    }

    private static Class<? extends PreflightResult> typeOf(String cluster, PlanDocument plan) {
        if (plan.text().contains("\"turns\"")) {
            return SeriesPlan.class;
        }
        if (cluster.startsWith("ovs-")) {
            return ShutdownPreflightResult.class;
        }
        if (cluster.startsWith("vx-")) {
            return plan.text().contains("\"taken\":") ? RejoinPreflightResult.class : LeavePreflightResult.class;
        }
        return DiagramPreflightResult.class;
    }
}
