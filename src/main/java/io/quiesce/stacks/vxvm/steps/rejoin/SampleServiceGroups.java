package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Only watches. The step that has sent the request runs again after the wait, and judges the result. */
@Described(
        name = "Check service groups",
        keywords = {"VCS"},
        text = "Reads which of the service groups that the run moves are still starting or stopping.",
        parts = Drains.class,
        doneWhen = "drained")
@Component
record SampleServiceGroups(NodeRounds rounds, Drains drains) implements Step {

    @Override
    public Outcome run(Run run) {
        NodeToRestore taken = RestoreLookup.find(run);
        NodeRound round = rounds.round(this, run, taken.node());
        Reading<Vcs> reading = round.readServiceGroups();
        if (reading instanceof Reading.NotRead<Vcs> silent) {
            return round.unanswered(silent);
        }
        Vcs vcs = reading.orElseThrow();
        List<DrainRow> rows = taken.record().groups().stream()
                .flatMap(move ->
                        vcs.group(move.group()).stream().flatMap(group -> rows(group, move.origin(taken.host()))))
                .distinct()
                .toList();
        return drains.recordPoll(run, "service groups", rows.size(), rows, sentence(rows, vcs), false);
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
