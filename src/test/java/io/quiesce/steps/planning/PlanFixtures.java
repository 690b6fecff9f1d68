package io.quiesce.steps.planning;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.Engine;
import io.quiesce.run.EngineStandIn;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Permit;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.RunScope;
import io.quiesce.support.Stacks;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.camunda.bpm.engine.RuntimeService;

/** The parts that tests of plans need, without an engine. */
public final class PlanFixtures {

    /** Has a master n1, an extra n2 and a backend n3. */
    public static final Cluster TEST_OVS = cluster("test-ovs");

    public static final DrawnPlan NOTHING_DRAWN = new DrawnPlan(List.of(), List.of());

    public static final DrainSettings DRAINS =
            new DrainSettings(Duration.ofMinutes(10), Duration.ofMinutes(5), Duration.ofMinutes(1), Duration.ZERO);

    static final StepCatalogue STEPS = StepCatalogue.scan("io.quiesce.**.steps");

    private PlanFixtures() {}

    /** A pre-flight step that only names the type of its plan. The tests register it as {@code look}. */
    public record Look(Class<? extends PreflightResult> planType) implements PreflightStep {
        @Override
        public Outcome run(Run context) {
            return Outcome.done();
        }
    }

    record StopPlan(String machine, List<Finding> findings) implements PreflightResult {
        @Override
        public String cluster() {
            return "ovs";
        }

        @Override
        public String hash() {
            return "hash of " + machine;
        }

        @Override
        public List<PlannedAction> actions() {
            return List.of(new PlannedAction("e1", "stop " + machine));
        }
    }

    public static Cluster cluster(String name) {
        return InventoryFile.read(Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN)
                .require(name);
    }

    public static DrawnAction act(String name, String bean, Map<String, String> inputs) {
        return act(name, bean, inputs, Placement.ALWAYS);
    }

    static DrawnAction act(String name, String bean, Map<String, String> inputs, Placement placement) {
        return act(name, bean, inputs, placement, ScriptFiles.NONE);
    }

    public static DrawnAction act(
            String name, String bean, Map<String, String> inputs, Placement placement, ScriptFiles scripts) {
        StepDescription step = STEPS.find(bean).orElseThrow();
        return new DrawnAction(
                "x",
                List.of("Task_" + name),
                name,
                step,
                inputs,
                placement,
                DrawnAction.Stage.LATER,
                List.of(),
                scripts,
                Map.of(),
                false);
    }

    public static DrawnAction withProperties(DrawnAction act, Map<String, String> properties) {
        return new DrawnAction(
                act.process(),
                act.path(),
                act.name(),
                act.step(),
                act.inputs(),
                act.placement(),
                act.stage(),
                act.after(),
                act.scripts(),
                properties,
                false);
    }

    /** A change of one task, without a script. */
    public static DrawnRow row(
            String element,
            String step,
            List<String> nodes,
            String atOnce,
            String what,
            String when,
            boolean forceful,
            String after) {
        CommandSpec spec = CommandSpec.of("actByCommand", Map.of("command", what, "atOnce", atOnce));
        return new DrawnRow(
                element,
                step,
                nodes,
                atOnce,
                what,
                when,
                forceful,
                after,
                null,
                null,
                new Permit(spec, Map.of("line", what, "after", after), List.of(), false));
    }

    public static RunScope whole(Cluster cluster) {
        return scope(cluster, Map.of());
    }

    public static RunScope scope(Cluster cluster, Map<String, String> settings) {
        return new RunScope(
                new ClusterLock(cluster.name(), "run", "runbook", "olga", "a test", settings, Instant.EPOCH), cluster);
    }

    /** Returns an engine that knows only the process variable {@code planHash}. */
    private static Engine engineWith(Supplier<String> planHash) {
        Object runtime = Proxy.newProxyInstance(
                RuntimeService.class.getClassLoader(),
                new Class<?>[] {RuntimeService.class},
                (proxy, method, arguments) -> planHash.get());
        return EngineStandIn.with(runtime);
    }

    /** Returns the gate's check of plans, for plans of the step {@code look}. */
    public static PlanCheck planCheck(
            BmcsInMemory kept, Plans plans, Class<? extends PreflightResult> type, Supplier<String> planHash) {
        return new PlanCheck(kept.leases(), plans, typesOf(type), engineWith(planHash), kept.transcript(), kept.jdbc());
    }

    static PlanTypes typesOf(Class<? extends PreflightResult> type) {
        return new PlanTypes(Map.of("look", new Look(type)));
    }
}
