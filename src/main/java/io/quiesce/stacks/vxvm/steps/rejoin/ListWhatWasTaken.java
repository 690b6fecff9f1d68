package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Described;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.spin.plugin.variable.SpinValues;
import org.springframework.stereotype.Component;

@Described(
        name = "List what was stopped or moved",
        text =
                "Lists, from the record of the run, the services that were stopped or moved so far. It sends no command.",
        sets =
                @Described.Sets(
                        name = "taken",
                        text = "what was stopped or moved, for the form of Decide on putting back"),
        raisesStepFailed = false)
@Component
public final class ListWhatWasTaken implements JavaDelegate {

    private final LeaveRecords records;
    private final NodeChanges changes;
    private final ClusterLocks locks;
    private final Transcript transcript;

    ListWhatWasTaken(LeaveRecords records, NodeChanges changes, ClusterLocks locks, Transcript transcript) {
        this.changes = changes;
        this.locks = locks;
        this.records = records;
        this.transcript = transcript;
    }

    /** A group, application, primary or mount, and how the run changed it. */
    public record TakenThing(String what, String state) {}

    @Override
    public void execute(DelegateExecution execution) {
        String runId = ((ExecutionEntity) execution).getRootProcessInstanceId();
        ClusterLock lock = locks.requireByRun(runId);
        String node = lock.settings().get(NodeSelector.NODE);
        List<TakenThing> rows = records.findByRun(runId).stream()
                .sorted(Comparator.comparing(LeaveRecord::node))
                .flatMap(record -> rows(record, changes.effectsOfGroups(lock.cluster(), record.node())).stream()
                        .map(row ->
                                node == null ? new TakenThing(row.what() + " on " + record.node(), row.state()) : row))
                .toList();
        transcript.note(runId, sentence(node == null ? "No node has left" : node + " has not left", rows));
        String taken = Json.write(Map.of("rows", rows));
        execution.setVariable("taken", SpinValues.jsonValue(taken).create());
    }

    /** This step runs only after an abandoned leave, so no node has left. */
    private static String sentence(String state, List<TakenThing> rows) {
        return state
                + (rows.isEmpty()
                        ? ", and nothing was stopped or moved"
                        : "; stopped or moved so far: " + summary(rows));
    }

    /** @param effects what is true of some groups now, by the label of their move */
    static List<TakenThing> rows(LeaveRecord record, Map<String, String> effects) {
        List<TakenThing> rows = new ArrayList<>();
        record.groups()
                .forEach(group -> rows.add(new TakenThing(
                        "service group " + group.label(), effects.getOrDefault(group.label(), stateOf(group)))));
        record.applications().forEach(name -> rows.add(new TakenThing("application " + name, "stopped")));
        record.primaries().forEach(point -> rows.add(new TakenThing("CFS primary of " + point, "moved away")));
        record.mounts().forEach(mount -> rows.add(new TakenThing(mount.point(), "unmounted")));
        return rows;
    }

    private static String stateOf(GroupMove move) {
        if (!move.leavesNode()) {
            return "stopped for the move of " + Naming.all(move.waitsFor());
        }

        return move.to().isEmpty() ? "taken offline here" : move.effect();
    }

    /** Names what a rejoin puts back, which excludes the groups that stay where they run. */
    static List<String> names(LeaveRecord record) {
        List<GroupMove> returning =
                record.groups().stream().filter(move -> !move.stays()).toList();
        return rows(record.withGroups(returning), Map.of()).stream()
                .map(TakenThing::what)
                .toList();
    }

    private static String summary(List<TakenThing> rows) {
        return rows.stream()
                .map(row -> "%s (%s)".formatted(row.what(), row.state()))
                .collect(Collectors.joining(", "));
    }
}
