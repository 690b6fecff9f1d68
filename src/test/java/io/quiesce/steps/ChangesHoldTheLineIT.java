package io.quiesce.steps;

import static io.quiesce.run.gate.GateRefusal.PLAN_NOT_APPROVED;
import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static io.quiesce.steps.support.StepFailureReason.NOT_CONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.FailureAssert;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** However a step is reached, it changes no host unless the database holds the approval. */
@InEngine
@Tag(Part.STORIES)
class ChangesHoldTheLineIT {

    /** Steps that also occur in runbooks without a plan. {@code src/test/resources/safety.md} lists them. */
    private static final Set<String> WITHOUT_PLAN = Set.of(
            "cleanUpRun",
            "cleanUpDeletedRun",
            "lookAtServices",
            "repairServices",
            "restartVolumes",
            "runCommand",
            "actByCommand");

    /** Steps that first check for the confirmation of a second person. */
    private static final Map<String, String> FORCED = Map.of(
            "destroyVirtualMachines", "destroy", "forceBootRabbitMq", "force_boot", "forceOffNodes", "force-off");

    @Autowired
    Map<String, Step> steps;

    @Autowired
    StepCatalogue catalogue;

    @Autowired
    ClusterLocks locks;

    @Autowired
    Plans plans;

    @Autowired
    RunSources services;

    @Autowired
    Runs runs;

    @Autowired
    RuntimeService runtime;

    private final List<String> acts = new CopyOnWriteArrayList<>();

    private String run = "";

    @BeforeEach
    void start() {
        run = runs.start(
                Bpmn.createExecutableProcess("waitsForNobody")
                        .startEvent()
                        .userTask()
                        .done(),
                "");
        locks.take(
                new ClusterLock("test-ovs", run, "some-runbook", "olga", "test", Map.of("node", "n1"), Instant.now()));
    }

    @AfterEach
    void end() {
        runtime.deleteProcessInstance(run, "the test is over");
        locks.release(run);
    }

    @Test
    void noStepActsWithoutAPlan() {
        assertThat(destructive()).hasSizeGreaterThan(15).allSatisfy(this::refuses);
    }

    @Test
    void noStepActsOnAPlanThatNobodyApproved() {
        plans.save(run, "test-ovs", "hash", "{}", "surveyEnvironment");

        assertThat(destructive()).allSatisfy(this::refuses);
    }

    @Test
    void noStepActsWithoutTheCluster() {
        locks.release(run);

        assertThat(destructive()).allSatisfy(bean -> {
            assertThatThrownBy(() -> steps.get(bean).run(context(bean))).isInstanceOf(RuntimeException.class);
            assertThat(acts).isEmpty();
        });
    }

    @Test
    void noVolumeIsRestartedUnlessAPersonHasJustChosenIt() {
        assertThatRefusal(() -> steps.get("restartVolumes").run(context("restartVolumes")))
                .hasReason(NOT_CONFIRMED)
                .mentions("restart-volumes");
        assertThat(acts).isEmpty();
    }

    private List<String> destructive() {
        return catalogue.all().stream()
                .filter(StepDescription::destructive)
                .map(StepDescription::bean)
                .filter(bean -> steps.containsKey(bean) && !WITHOUT_PLAN.contains(bean))
                .toList();
    }

    private void refuses(String bean) {
        acts.clear();
        FailureAssert refusal = assertThatRefusal(() -> steps.get(bean).run(context(bean)));
        assertThat(acts).isEmpty();
        if (FORCED.containsKey(bean)) {
            refusal.hasReason(NOT_CONFIRMED).mentions(FORCED.get(bean));
        } else {
            refusal.hasReason(PLAN_NOT_APPROVED);
        }
    }

    private Run context(String bean) {
        Map<String, String> inputs = Map.of("group", "masters", "position", "0");
        return new Run(new Origin(run, "work", bean, "olga"), inputs, 0, Instant.now(), new Host(), services);
    }

    /** Lets every command succeed, and records the changes. */
    private final class Host implements CommandRunner {

        @Override
        public CommandResult run(Target target, Command command) {
            if (command.kind().isChange()) {
                acts.add(target + ": " + command.line());
            }
            return new CommandResult.Exited(0, Output.EMPTY, Output.EMPTY);
        }

        @Override
        public void forget(Target target, String id) {}

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            return new CommandResult.Exited(0, Output.of("0\n"), Output.EMPTY);
        }
    }
}
