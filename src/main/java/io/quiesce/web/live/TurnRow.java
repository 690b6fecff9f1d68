package io.quiesce.web.live;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.web.live.Stages.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One turn on the page of a series. Pure.
 *
 * @param rack the fact of that name; empty if the node has none, and for a batch
 * @param tier the number of a cluster's tier; 0 for a node
 * @param run the id of its latest child; null if it has had none
 * @param marks one for each stage; empty unless the turn is waiting, running or done
 * @param problem how its latest child ended, if not well, or why none could be started; usually empty
 */
public record TurnRow(
        String name,
        String remark,
        String rack,
        int tier,
        String runbook,
        TurnState state,
        List<Kernel> nodes,
        List<Mark> marks,
        @Nullable String run,
        @Nullable Instant started,
        @Nullable Instant ended,
        String problem,
        TurnProgress.@Nullable Skip skip) {

    /** How far a turn has come in one stage. */
    public enum Mark {
        ahead,
        active,
        done,
        unneeded
    }

    /**
     * A node's kernel. A version is empty as long as it is not known.
     *
     * @param unneeded whether the node said that it needs no reboot
     */
    public record Kernel(String node, String before, String after, boolean patched, boolean unneeded) {

        static Kernel of(NodeReboot reboot) {
            return new Kernel(
                    reboot.node(),
                    reboot.kernelBefore(),
                    reboot.state() == NodeReboot.State.REBOOTED ? reboot.kernelAfter() : "",
                    reboot.patched(),
                    reboot.state() == NodeReboot.State.NOT_NEEDED);
        }
    }

    /** @param badEnd how the turn's latest child ended, unless that was well */
    static TurnRow of(
            TurnProgress turn,
            String rack,
            String runbook,
            List<Kernel> nodes,
            List<Stage> stages,
            int reached,
            Optional<String> badEnd) {
        ChildRun child = turn.child();
        // begun, but its child is still to start; after an abort it never will
        TurnState state = turn.state() == TurnState.RUNNING && child == null ? TurnState.WAITING : turn.state();
        return new TurnRow(
                turn.name(),
                turn.turn().remark(),
                rack,
                Optional.ofNullable(turn.turn().tier()).map(Turn.Tier::number).orElse(0),
                runbook,
                state,
                nodes,
                marks(state, stages, reached, nodes),
                child == null ? null : child.id(),
                child == null ? null : child.startedAt(),
                child == null ? null : child.endedAt(),
                badEnd.orElse(turn.refusal()),
                turn.skip());
    }

    /** @param reached the index of the stage that a running turn is in */
    static List<Mark> marks(TurnState state, List<Stage> stages, int reached, List<Kernel> nodes) {
        int passed = switch (state) {
            case DONE -> stages.size();
            case RUNNING -> reached;
            default -> -1;
        };
        boolean hasMarks = passed >= 0 || state == TurnState.WAITING;
        return IntStream.range(0, hasMarks ? stages.size() : 0)
                .mapToObj(index ->
                        index < passed ? passed(stages.get(index), nodes) : index == passed ? Mark.active : Mark.ahead)
                .toList();
    }

    private static Mark passed(Stage stage, List<Kernel> nodes) {
        return stage.kind() == Stages.Kind.REBOOT && nodes.stream().allMatch(Kernel::unneeded)
                ? Mark.unneeded
                : Mark.done;
    }
}
