package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.lease.ControllersInMemory;
import io.quiesce.lease.Plans;
import io.quiesce.lease.PlansInMemory;
import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import io.quiesce.work.Assignment;
import io.quiesce.work.Outcome;
import io.quiesce.work.StepRefused;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.RuntimeService;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ApprovedPlanTest {

    private static final String RUN = "run of ovs";

    private final DriverManagerDataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final ControllersInMemory kept = new ControllersInMemory();
    private final Plans plans = PlansInMemory.plans(database, Clock.systemUTC());
    private final ApprovedPlan approved = new ApprovedPlan(
            kept.leases(),
            plans,
            new StaticListableBeanFactory(Map.of("runtime", runtime())).getBeanProvider(RuntimeService.class),
            (run, given) -> this.drawn,
            new ObjectMapper());

    /** The acts that the diagram itself defines. */
    private DrawnPlan drawn = DrawnPlan.NONE;

    /** Stands for the run's process variable. */
    private String planHash = "";

    record Plan(String machine, List<Finding> findings) implements Surveyed {
        @Override
        public String cluster() {
            return "ovs";
        }

        @Override
        public String hash() {
            return "hash of " + machine;
        }

        @Override
        public List<PlannedAct> acts() {
            return List.of();
        }
    }

    private static final class Look implements PlanSurvey {
        @Override
        public Class<Plan> plan() {
            return Plan.class;
        }

        @Override
        public Outcome run(Assignment assignment) {
            return Outcome.done();
        }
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
        kept.hold("ovs");
    }

    @Test
    void isTheOneThatAPersonHasRead() {
        Plan plan = new Plan("web", List.of(Finding.blocks("e1", "It is down.")));

        planHash = approved.keep(RUN, plan, new Look(), Map.of("title", "stop web"))
                .hash();
        plans.approve(RUN, "olga");

        assertThat(approved.of(RUN, Plan.class)).isEqualTo(plan);
        planHash = "another";
        assertThatThrownBy(() -> approved.of(RUN, Plan.class)).isInstanceOf(StepRefused.class);
    }

    private static DrawnPlan.Row row(String line, String after) {
        return new DrawnPlan.Row(
                "x/Task_Tell", "Tell others", List.of("e1", "m1"), "1", line, "Sure? yes", true, after);
    }

    @Test
    void tellsWhatAnEditorHasAddedBesideTheStepsOfItsStack() {
        drawn = new DrawnPlan(
                List.of(row("tell ‹who, from 'Look'›", "Approve plan")), List.of(Finding.blocks("Ask", "No value.")));
        Plan plan = new Plan("web", List.of(Finding.informs("e1", "It is up.")));

        ApprovedPlan.Shown shown = approved.keep(
                RUN,
                plan,
                new Look(),
                Map.of("steps", List.of(Map.of("order", 1, "what", "stop web")), "findings", List.of()));

        assertThat(shown.view().at("/steps/0/what").asText()).isEqualTo("stop web");
        assertThat(shown.view().at("/steps/1").toString())
                .isEqualTo("{\"node\":\"e1, m1, one after the other\",\"what\":\"Tell others: tell ‹who, from 'Look'›"
                        + " (after: Approve plan; forceful; only if: Sure? yes)\"}");
        assertThat(shown.view().at("/findings/0/severity").asText()).isEqualTo("blocks");
        assertThat(approved.findings(plans.of(RUN).orElseThrow().body())).hasSize(2);
        planHash = shown.hash();
        plans.approve(RUN, "olga");
        assertThat(approved.of(RUN, Plan.class).machine()).isEqualTo("web");
        drawn = new DrawnPlan(List.of(row("tell all", "Approve plan")), drawn.findings());
        assertThat(approved.keep(RUN, plan, new Look(), Map.of()).hash()).isNotEqualTo(planHash);
    }

    @Test
    void numbersTheStepsOfADiagramThatAloneSaysWhatIsDone() {
        drawn = new DrawnPlan(List.of(row("tell all", "Approve plan")), List.of());

        assertThat(approved.keep(RUN, new Plan("web", List.of()), new Look(), Map.of())
                        .view()
                        .at("/steps/0")
                        .toString())
                .startsWith("{\"order\":1,")
                .doesNotContain("after:");
    }

    @Test
    void mayHaveBeenKeptByAnEarlierRelease() {
        planHash = "hash of web";
        plans.keep(RUN, "ovs", planHash, "{\"machine\":\"web\",\"findings\":[]}", "look");
        plans.approve(RUN, "olga");

        assertThat(approved.of(RUN, Plan.class).machine()).isEqualTo("web");
    }
}
