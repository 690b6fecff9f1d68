package io.quiesce.steps.finalcheck;

import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memory;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.NodeMemos;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores which hosts did not answer <i>Check hosts</i>. Later checks skip them, so a dead host costs only one timeout.
 */
public final class AbsentHosts {

    private static final Memo<List<String>> OFF = Memo.ofNames("hostsOff");

    private static final Memo<List<String>> SHUT_DOWN = Memo.ofNames("hosts that are shut down as planned");

    private AbsentHosts() {}

    static void save(Run run, List<String> off, List<String> silent) {
        run.memory().set(OFF, off);
        run.memory()
                .set(
                        NodeMemos.ABSENT,
                        Stream.concat(off.stream(), silent.stream()).toList());
    }

    static void saveShutDown(Run run, List<String> hosts) {
        run.memory().set(SHUT_DOWN, hosts);
    }

    /** Whether the status run found all hosts that serve data off, as a shutdown left them. */
    public static boolean foundShutDown(Memory memory) {
        return !memory.get(SHUT_DOWN).isEmpty();
    }

    /** Returns the hosts that are known to be off. */
    public static List<String> off(Run run) {
        return run.memory().get(OFF);
    }

    /** Whether a host that does not answer may be on, and still serve data to others. */
    public static boolean isAnySilent(Run run) {
        return !off(run).containsAll(run.memory().get(NodeMemos.ABSENT));
    }

    /** Returns the hosts that answered, in inventory order; all hosts if <i>Check hosts</i> has not run. */
    public static List<String> answering(Run run) {
        List<String> absent = run.memory().get(NodeMemos.ABSENT);
        return run.cluster().nodeNames().stream()
                .filter(host -> !absent.contains(host))
                .toList();
    }
}
