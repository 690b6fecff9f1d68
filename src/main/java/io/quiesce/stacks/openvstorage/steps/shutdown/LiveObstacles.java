package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.stacks.openvstorage.shutdown.Obstacles;
import io.quiesce.stacks.openvstorage.shutdown.RebootFindings;
import io.quiesce.stacks.openvstorage.shutdown.ServerCode;
import io.quiesce.stacks.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.stacks.openvstorage.shutdown.Survey;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.steps.support.StopObstacles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Checks again, just before a disruption, whether the other nodes can do without one node. */
@Component
public final class LiveObstacles {

    private static final Set<String> WRITERS =
            Set.of(ServerCode.GUEST_USES_VOLUMES.id(), ServerCode.NODE_USES_STORAGE.id());

    private final PlanCheck plans;
    private final EnvironmentProbe probe;
    private final ShutdownRecords records;
    private final Transcript transcript;

    LiveObstacles(PlanCheck plans, EnvironmentProbe probe, ShutdownRecords records, Transcript transcript) {
        this.plans = plans;
        this.probe = probe;
        this.records = records;
        this.transcript = transcript;
    }

    public StopObstacles of(StepContext context, Collection<Target> going) {
        if (going.size() != 1) {
            List<String> nodes = going.stream().map(Target::node).toList();
            return new StopObstacles(
                    List.of(Finding.blocks(context.cluster().name(), ServerCode.ONE_AT_A_TIME, nodes)));
        }
        Target server = going.iterator().next();
        Survey survey = probe.survey(context.cluster(), context);
        return new StopObstacles(findings(context, server, survey), survey.unreadable());
    }

    private List<Finding> findings(StepContext context, Target server, Survey survey) {
        QuorumVerdict quorum = MasterCount.without(server, survey);
        if (!(plans.requireApprovedOfAnyType(context.runId(), SurveyedShutdown.class)
                instanceof SurveyedShutdown surveyed)) {
            // keep only what blocks: a plan of another kind has no such warnings, so nobody could have accepted them
            return Obstacles.of(survey, server, quorum, Set.of()).stream()
                    .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                    .toList();
        }
        List<Finding> findings =
                new ArrayList<>(Obstacles.of(survey, server, quorum, volumesOf(server, surveyed.plan())));
        if (findings.stream().map(Finding::code).anyMatch(WRITERS::contains)
                && !transcript.samples(context.runId(), SampleFlush.DRAIN).isEmpty()) {
            records.change(context.runId(), record -> record.withSecondFlush(SecondFlushState.DUE));
        }
        if (surveyed.reboot() != null) {
            findings.addAll(new RebootFindings(survey, server).faultsOfOthers());
        }
        return findings;
    }

    /** Returns a finding for each guest on the staying nodes that uses a volume of a node that goes off. */
    List<Finding> guestsOn(Set<String> staying, StepContext context, ShutdownPlan plan, Collection<Target> going) {
        Survey survey = probe.survey(context.cluster(), context);
        return going.stream()
                .flatMap(server ->
                        Obstacles.of(survey, server, MasterCount.without(server, survey), volumesOf(server, plan))
                                .stream())
                .filter(finding -> ServerCode.GUEST_USES_VOLUMES.id().equals(finding.code()))
                .filter(finding -> staying.containsAll(finding.values().getOrDefault("node", List.of())))
                .toList();
    }

    private static Set<String> volumesOf(Target server, ShutdownPlan plan) {
        return plan.pools().stream()
                .filter(pool -> pool.node().equals(server.node()))
                .flatMap(PlannedFlush::volumeKeys)
                .collect(Collectors.toSet());
    }
}
