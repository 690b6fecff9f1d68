package io.quiesce.steps.support;

import io.quiesce.run.lock.Memo;
import java.util.List;

/** What the steps of all stacks remember about a run's nodes. */
public final class NodeMemos {

    /** The run has halted their applications, and not begun to start them again. */
    public static final Memo<List<String>> DRAINED = Memo.ofNames("drained nodes");

    /** They died after the approval of a shutdown on battery, and the run has left them out since. */
    public static final Memo<List<String>> LOST = Memo.ofNames("lost nodes");

    /** They shut down at the run's request, and cannot have come up since. */
    public static final Memo<List<String>> OFF = Memo.ofNames("off");

    /** The plan keeps them on, as <i>Shut down hosts</i> has found. */
    public static final Memo<List<String>> KEPT_ON = Memo.ofNames("hosts kept on");

    /** They did not answer <i>Check hosts</i>. */
    public static final Memo<List<String>> ABSENT = Memo.ofNames("hostsAbsent");

    private NodeMemos() {}
}
