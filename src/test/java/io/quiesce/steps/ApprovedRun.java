package io.quiesce.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.Stacks;
import io.quiesce.command.FanOut;
import io.quiesce.command.ScriptedCommandRunner;
import io.quiesce.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.InventoryFile;
import io.quiesce.lease.ControllersInMemory;
import io.quiesce.lease.Plans;
import io.quiesce.lease.PlansInMemory;
import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.RunRecordsInMemory;
import io.quiesce.work.Assignment;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.RuntimeService;
import org.flywaydb.core.Flyway;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * An approved run without an engine, with the collaborators of the stack-independent steps. Its cluster has the nodes
 * p1 and p2, and the applications db and web.
 */
final class ApprovedRun {

    static final String CLUSTER = "test-plain";

    /** The run id that {@link ControllersInMemory#hold} uses. */
    static final String ID = "run of " + CLUSTER;

    static final Target P1 = new Target(CLUSTER, "p1");
    static final Target P2 = new Target(CLUSTER, "p2");

    private static final ObjectMapper JSON = new ObjectMapper().findAndRegisterModules();
    private static final String HASH = "hash";

    final ScriptedCommandRunner hosts = new ScriptedCommandRunner();
    final ControllersInMemory kept = new ControllersInMemory();
    final FanOut fanOut = new FanOut(Runnable::run, 1);
    final DrainSettings settings =
            new DrainSettings(Duration.ofMinutes(10), Duration.ofMinutes(5), Duration.ofMinutes(1));
    final Inventory inventory = inventory();
    final ChosenNodes nodes = new ChosenNodes(kept.leases(), inventory, new Skipped(kept.transcript(), JSON));
    final RunValues records = new RunValues(RunRecordsInMemory.at(Clock.systemUTC()), kept.leases(), JSON);
    final StillThere stillThere = new StillThere(fanOut, inventory, (target, presence) -> {});
    final OwnControllers controllers = new OwnControllers(
            new ControllerLook(kept.controllers(), inventory, fanOut),
            kept.controllers(),
            inventory,
            kept.leases(),
            kept.transcript());
    final AnyPlan plans = plans();

    ApprovedRun() {
        kept.hold(CLUSTER);
    }

    record Plan(String cluster) implements Surveyed {
        @Override
        public String hash() {
            return HASH;
        }

        @Override
        public List<PlannedAct> acts() {
            return List.of();
        }

        @Override
        public List<Finding> findings() {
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

    private static Inventory inventory() {
        Cluster known = InventoryFile.read(Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN)
                .require(CLUSTER);
        return new Inventory(List.of(new Cluster(
                CLUSTER, known.stack(), known.nodes(), List.of(), List.of(application("db"), application("web")))));
    }

    private static Application application(String name) {
        return new Application(name, name + " running", name + " halt", name + " start");
    }

    private AnyPlan plans() {
        DriverManagerDataSource database =
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        Flyway.configure().dataSource(database).load().migrate();
        Plans all = PlansInMemory.plans(database, Clock.systemUTC());
        all.keep(ID, CLUSTER, HASH, "{\"cluster\": \"%s\"}".formatted(CLUSTER), "look");
        all.approve(ID, "olga");
        RuntimeService runtime = (RuntimeService) Proxy.newProxyInstance(
                RuntimeService.class.getClassLoader(),
                new Class<?>[] {RuntimeService.class},
                (proxy, method, arguments) -> HASH);
        DrawnActs none = (run, given) -> DrawnPlan.NONE;
        ApprovedPlan approved = new ApprovedPlan(
                kept.leases(),
                all,
                new StaticListableBeanFactory(Map.of("runtime", runtime)).getBeanProvider(RuntimeService.class),
                none,
                JSON);
        return new AnyPlan(all, approved, none, Map.of("look", new Look()));
    }

    /** A step that is for all nodes of the cluster. */
    Assignment assignment(Instant since) {
        Origin origin = new Origin(ID, "work", "Task_Step", "olga");
        return new Assignment(
                ID,
                "work",
                "Task_Step",
                "olga",
                Map.of("nodes", "all"),
                0,
                since,
                kept.transcript().recorded(hosts, origin, () -> true));
    }

    Outcome.Failed fails(Step step) {
        return (Outcome.Failed) step.run(assignment(Instant.now()));
    }

    /** Records a person's decision to skip the failure. */
    void skip(Failure failure) throws JsonProcessingException {
        kept.transcript()
                .decided(
                        ID,
                        "Task_ResolveFailure",
                        "Task_ResolveFailure",
                        "olga",
                        "skip",
                        "as the test says",
                        JSON.writeValueAsString(Map.of("failure", failure)));
    }
}
