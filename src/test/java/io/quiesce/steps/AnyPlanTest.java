package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.Stacks;
import io.quiesce.command.ScriptedCommandRunner;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.InventoryFile;
import io.quiesce.lease.ControllersInMemory;
import io.quiesce.lease.Plans;
import io.quiesce.lease.PlansInMemory;
import io.quiesce.runbooks.rules.DrawnAct;
import io.quiesce.work.Assignment;
import io.quiesce.work.Outcome;
import io.quiesce.work.StepRefused;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.RuntimeService;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The cluster {@code test-ovs} has a master n1, an extra n2 and a backend n3. */
class AnyPlanTest {

    private static final String RUN = "run of test-ovs";
    private static final Cluster CLUSTER = InventoryFile.read(
                    Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN)
            .cluster("test-ovs")
            .orElseThrow();

    private final DriverManagerDataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final ControllersInMemory kept = new ControllersInMemory();
    private final Plans plans = PlansInMemory.plans(database, Clock.systemUTC());

    /** The cluster's values from the inventory and from the answers of hosts. */
    private Map<String, List<String>> values = Map.of("pool", List.of("a"));

    private String planHash = "";

    private final DrawnActs drawn = (run, given) -> DrawnPlan.of(
            List.of(command("Ask", "count", "no", "osds"), command("Stop", "stop {{pool}} {{osds}}", "yes", ""))
                    .stream()
                    .map(given)
                    .toList(),
            CLUSTER,
            Optional.empty(),
            values,
            LeaveOut.NOTHING);
    private final ApprovedPlan approved = new ApprovedPlan(
            kept.leases(),
            plans,
            new StaticListableBeanFactory(Map.of("runtime", runtime())).getBeanProvider(RuntimeService.class),
            drawn,
            new ObjectMapper());
    private final AnyPlan any = new AnyPlan(plans, approved, drawn, Map.of("look", new Look()));

    private static final class Look implements PlanSurvey {
        @Override
        public Class<SurveyedDiagram> plan() {
            return SurveyedDiagram.class;
        }

        @Override
        public Outcome run(Assignment assignment) {
            return Outcome.done();
        }
    }

    private static DrawnAct command(String name, String line, String acts, String keepAs) {
        return new DrawnAct(
                "x", "Task_" + name, name, "runCommand", inputs(line, acts, keepAs), List.of(), false, List.of());
    }

    private static Map<String, String> inputs(String line, String acts, String keepAs) {
        return Map.of("nodes", "all", "command", line, "acts", acts, "keepAs", keepAs);
    }

    private RuntimeService runtime() {
        return (RuntimeService) Proxy.newProxyInstance(
                RuntimeService.class.getClassLoader(),
                new Class<?>[] {RuntimeService.class},
                (proxy, method, arguments) -> planHash);
    }

    @BeforeEach
    void holdACluster() {
        Flyway.configure().dataSource(database).load().migrate();
        kept.hold("test-ovs");
    }

    private void plan() {
        planHash = approved.keep(RUN, new SurveyedDiagram("test-ovs", false, List.of()), new Look(), Map.of())
                .hash();
    }

    /** A step is about to run this line. */
    private void require(String step, String line) {
        any.require(
                new Assignment(
                        RUN,
                        "work",
                        step,
                        "olga",
                        inputs(line, "yes", ""),
                        0,
                        Instant.EPOCH,
                        new ScriptedCommandRunner()),
                "runCommand");
    }

    @Test
    void whatPeopleApprovedIsDoneAndOnlyItsGapsMayDiffer() {
        plan();
        plans.approve(RUN, "olga");
        values = Map.of("pool", List.of("a"), "osds", List.of("7"));

        assertThatCode(() -> require("Task_Stop", "stop {{pool}} {{osds}}")).doesNotThrowAnyException();
    }

    @Test
    void nothingElseIsDone() {
        plan();
        plans.approve(RUN, "olga");

        assertThatThrownBy(() -> require("Task_Stop", "stop all")).isInstanceOf(StepRefused.class);
        assertThatThrownBy(() -> require("Task_New", "stop {{pool}} {{osds}}")).isInstanceOf(StepRefused.class);
        values = Map.of("pool", List.of("b"));
        assertThatThrownBy(() -> require("Task_Stop", "stop {{pool}} {{osds}}"))
                .as("after a change of the inventory")
                .isInstanceOf(StepRefused.class)
                .hasMessageContaining("stop 'b'");
    }

    @Test
    void nothingIsDoneBeforeTheApproval() {
        plan();

        assertThatThrownBy(() -> require("Task_Stop", "stop {{pool}} {{osds}}")).isInstanceOf(StepRefused.class);
    }

    @Test
    void runsWithoutAPlanAndThoseOfEarlierReleasesGoOn() {
        assertThatCode(() -> require("Task_Stop", "stop all")).doesNotThrowAnyException();

        plans.keep(RUN, "test-ovs", "old", "{\"cluster\":\"test-ovs\",\"findings\":[]}", "look");

        assertThatCode(() -> require("Task_Stop", "stop all")).doesNotThrowAnyException();
    }
}
