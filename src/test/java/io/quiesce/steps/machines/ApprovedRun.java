package io.quiesce.steps.machines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.Memory;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Permit;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.SentShutdowns;
import io.quiesce.steps.planning.PlanFixtures;
import io.quiesce.steps.power.PowerWait;
import io.quiesce.steps.preflight.DiagramPreflightResult;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An approved run without an engine, with the collaborators of the stack-independent steps. Its cluster has the nodes
 * p1 and p2, and the applications db and web.
 */
public final class ApprovedRun {

    public static final String CLUSTER = "test-plain";

    /** The run id that {@link BmcsInMemory#hold} uses. */
    public static final String ID = "run of " + CLUSTER;

    private static final PreflightResult PLAN = new DiagramPreflightResult(CLUSTER, false, List.of());

    public final ScriptedCommandRunner hosts = new ScriptedCommandRunner();
    public final BmcsInMemory kept = new BmcsInMemory();
    public final FanOut fanOut = new FanOut(Runnable::run, 1);
    public final DrainSettings settings =
            new DrainSettings(Duration.ofMinutes(10), Duration.ofMinutes(5), Duration.ofMinutes(1), Duration.ZERO);
    public final Inventory inventory = inventory();
    public final Decisions decisions = TranscriptsInMemory.decisions(kept.jdbc(), Clock.systemUTC());

    public final Memory memory = kept.memos(Clock.systemUTC()).forRun(ID);
    public final PresenceProbe presenceProbe = new PresenceProbe(fanOut, inventory, (target, presence) -> {});
    public final BmcVerifier bmcs = new BmcVerifier(
            new BmcProbe(kept.controllers(), inventory, fanOut), kept.controllers(), inventory, kept.leases());
    public final RebootDetector rebootDetector = new RebootDetector(kept.boots(), kept.machines(), decisions, fanOut);
    public final OpenChanges changes = new OpenChanges(kept.jdbc(), kept.transcript(), Clock.systemUTC(), inventory);
    public final SentShutdowns shutdowns = new SentShutdowns(fanOut, inventory);
    public final SeenNodes seen = new SeenNodes(kept.jdbc(), Clock.systemUTC());

    public final PowerWait power = new PowerWait(presenceProbe, bmcs, rebootDetector, settings, shutdowns);
    public final PlanCheck plans = plans();

    private String lastFailed = "";

    public ApprovedRun() {
        kept.hold(CLUSTER);
    }

    private static Inventory inventory() {
        Cluster known = PlanFixtures.cluster(CLUSTER);
        return new Inventory(List.of(new Cluster(
                CLUSTER, known.stack(), known.nodes(), List.of(), List.of(application("db"), application("web")))));
    }

    private static Application application(String name) {
        return new Application(
                name, name + " running", name + " halt", name + " start", Optional.empty(), Optional.empty());
    }

    private PlanCheck plans() {
        Plans all = kept.plans();
        List<DrawnRow> rows = Stream.of(
                        SharedSteps.HALT_APPLICATIONS,
                        SharedSteps.START_APPLICATIONS,
                        SharedSteps.SHUT_DOWN_HOSTS,
                        SharedSteps.SWITCH_ON_HOSTS)
                .map(bean -> new Permit(CommandSpec.of(bean, Map.of("nodes", "all")), Map.of(), List.of(), true))
                .map(permit ->
                        new DrawnRow("x/Task_Step", "Step", List.of(), "all", "", "", false, "", null, null, permit))
                .toList();
        String body =
                ((ObjectNode) Json.treeOf(PLAN)).set("drawn", Json.treeOf(rows)).toString();
        String hash = PlanDocument.parse(body).fingerprint(DiagramPreflightResult.class);
        all.save(ID, CLUSTER, hash, body, "look");
        all.approve(ID, "olga");

        return PlanFixtures.planCheck(kept, all, DiagramPreflightResult.class, () -> hash);
    }

    /** A step that is for all nodes of the cluster. */
    public Run context(Instant since) {
        Origin origin = new Origin(ID, "work", "Task_Step", "olga");
        CommandRunner runner = kept.transcript().runner(seen.watching(hosts), origin, () -> true);
        return new Run(
                new Origin(ID, "work", "Task_Step", "olga"),
                Map.of("nodes", "all"),
                0,
                since,
                runner,
                services(Clock.systemUTC()));
    }

    public RunSources services(Clock clock) {
        return RunsInMemory.sources(kept, inventory, plans, clock);
    }

    public RunScope scope() {
        return RunScope.of(context(Instant.now()));
    }

    public Outcome.Failed fails(Step step) {
        lastFailed = Step.beanOf(step.getClass());
        return (Outcome.Failed) step.run(context(Instant.now()));
    }

    /** Records a person's decision to skip a failure of the step that failed last. */
    public void skip(Failure failure) {
        decide("skip", failure);
    }

    void decide(String choice, Failure failure) {
        AnsweredTask task = new AnsweredTask(ID, ID, "task", "Task_ResolveFailure", Question.RESOLVE_FAILURE);
        DecisionScope scope = new DecisionScope(lastFailed, Set.copyOf(failure.objects()));
        decisions.record(new Answer(task, "olga", choice, "as the test says", "{}", scope, Optional.empty()));
    }
}
