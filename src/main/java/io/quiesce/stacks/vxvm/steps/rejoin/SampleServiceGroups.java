package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.steps.state.ClusterRestart;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.NodeToRestore;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Only watches. The step that has sent the request runs again after the wait, and judges the result. */
@Described(
        name = "Check service groups",
        keywords = {"VCS"},
        text =
                "Reads which of the service groups that the run moves are still starting or stopping. A restart reads all groups.",
        parts = Drains.class,
        doneWhen = "drained")
@Component
record SampleServiceGroups(NodeRounds rounds, Drains drains) implements Step {

    private static final String UNIT = "service groups";

    @Override
    public Outcome run(Run run) {
        List<NodeToRestore> nodes = RestoreLookup.find(run);
        NodeRound round = rounds.round(
                this,
                run,
                nodes.isEmpty()
                        ? new Target(
                                run.clusterName(), run.cluster().nodeNames().getFirst())
                        : nodes.getFirst().node());
        if (run.approvedPlan() instanceof ClusterRestart) {
            return sampleAllGroups(round);
        }
        return round.withServiceGroups(vcs -> Optional.of(record(
                        run,
                        vcs,
                        nodes.stream()
                                .flatMap(taken -> taken.record().groups().stream()
                                        .flatMap(move -> vcs.group(move.group()).stream()
                                                .flatMap(group -> rows(group, move.origin(taken.host()))))))))
                .orElseThrow();
    }

    /** After a restart, VCS starts groups by itself. The cluster may also have no VCS at all. */
    private Outcome sampleAllGroups(NodeRound round) {
        Reading<Member> reading = round.readMember();
        if (reading instanceof Reading.NotRead<Member> silent) {
            return round.unanswered(silent);
        }
        return reading.orElseThrow()
                .vcs()
                .map(vcs -> record(
                        round.run(),
                        vcs,
                        vcs.groups().stream()
                                .flatMap(group -> group.systems().stream().flatMap(system -> rows(group, system)))))
                .orElseGet(() -> drains.recordPoll(
                        round.run(), UNIT, 0, List.of(), "The cluster has no service groups.", false));
    }

    private Outcome record(Run run, Vcs vcs, Stream<DrainRow> moving) {
        List<DrainRow> rows = moving.distinct().toList();
        return drains.recordPoll(run, UNIT, rows.size(), rows, sentence(rows, vcs), false);
    }

    private static Stream<DrainRow> rows(ServiceGroup group, String origin) {
        return group.transitions(origin).stream()
                .map(system -> new DrainRow(group.name(), system, group.stateText(system)));
    }

    private static String sentence(List<DrainRow> rows, Vcs vcs) {
        if (rows.isEmpty()) {
            return "No service group is starting or stopping.";
        }
        return Stream.concat(
                        rows.stream()
                                .map(row -> "The service group %s is %s on %s"
                                        .formatted(row.what(), row.state(), row.node())),
                        vcs.troubles().stream().map(ResourceTrouble::clause))
                .collect(Collectors.joining(". ", "", "."));
    }
}
