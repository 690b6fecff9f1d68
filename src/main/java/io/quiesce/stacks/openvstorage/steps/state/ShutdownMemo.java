package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads and changes the {@link ShutdownRecord} of a step's own run. */
public final class ShutdownMemo {

    private ShutdownMemo() {}

    public static ShutdownRecord read(Run run) {
        return withSkips(run.memory().get(ShutdownRecord.MEMO), run.participants());
    }

    static ShutdownRecord withSkips(ShutdownRecord stored, Participants participants) {
        Set<String> exempt = participants.exemptFrom(RunPart.FLUSH);
        // a run without a stored record, such as one of another stack, must still read as EMPTY
        if (stored.equals(ShutdownRecord.EMPTY)) {
            exempt.removeAll(participants.leftOut());
        }
        return stored.withLeftOut(List.copyOf(exempt));
    }

    public static void change(Run run, UnaryOperator<ShutdownRecord> change) {
        run.memory().change(ShutdownRecord.MEMO, change);
    }

    /** Updates what the run knows of its volumes. A poll that brings nothing new writes nothing. */
    public static void changeProgress(Run run, UnaryOperator<FlushProgress> change) {
        run.memory()
                .changeIfDifferent(ShutdownRecord.MEMO, record -> record.withProgress(change.apply(record.progress())));
    }

    /** Notes that something may have written since the last flush. */
    public static void requireSecondFlush(Run run, List<MachineToStop> writers) {
        Set<String> down = run.participants().absentFor(Absence.LOST);
        down.addAll(run.memory().get(ShutdownRecord.MEMO).stoppedNodes());
        change(
                run,
                record -> record.withMachines(writers)
                        .withSecondFlush(SecondFlushState.DUE)
                        .withProgress(record.progress().afterWrites(down)));
    }

    /**
     * Deletes the record of a run whose guests are running again, unless it has left snapshots or stopped nodes.
     * Otherwise the next restart would use this record instead of an older one.
     */
    public static void deleteIfRestored(Run run) {
        ShutdownRecord record = run.memory().get(ShutdownRecord.MEMO);
        if (!record.flushed() && record.stopped().isEmpty()) {
            run.memory().forget(ShutdownRecord.MEMO);
        }
    }
}
