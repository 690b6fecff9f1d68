package io.quiesce.steps.finalcheck;

import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.RunValues;
import io.quiesce.steps.support.SkippedHosts;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Stores which hosts did not answer <i>Check hosts</i>. Later checks skip them, so a dead host costs only one timeout.
 */
@Component
public final class AbsentHosts {

    private static final String OFF = "hostsOff";

    /** A key in {@link RunValues}. Its spaces keep it apart from placeholder names. */
    private static final String SHUT_DOWN = "hosts that are shut down as planned";

    private final RunValues values;

    AbsentHosts(RunValues values) {
        this.values = values;
    }

    void save(String runId, List<String> off, List<String> silent) {
        values.save(runId, OFF, off);
        values.save(
                runId,
                SkippedHosts.ABSENT,
                Stream.concat(off.stream(), silent.stream()).toList());
    }

    void saveShutDown(String runId, List<String> hosts) {
        values.save(runId, SHUT_DOWN, hosts);
    }

    /** Whether the status run found all hosts that serve data off, as a shutdown left them. */
    public boolean foundShutDown(String runId) {
        return !values.find(runId, SHUT_DOWN).isEmpty();
    }

    /** Returns the hosts that are known to be off. */
    public List<String> off(StepContext context) {
        return values.find(context.runId(), OFF);
    }

    /** Whether a host that does not answer may be on, and still serve data to others. */
    public boolean isAnySilent(StepContext context) {
        return !off(context).containsAll(values.find(context.runId(), SkippedHosts.ABSENT));
    }

    /** Returns the hosts that answered, in inventory order; all hosts if <i>Check hosts</i> has not run. */
    public List<String> answering(StepContext context) {
        List<String> absent = values.find(context.runId(), SkippedHosts.ABSENT);
        return context.cluster().nodeNames().stream()
                .filter(host -> !absent.contains(host))
                .toList();
    }
}
