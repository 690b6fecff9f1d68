package io.quiesce.web.overview;

import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.history.Tone;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Determines the status of listed runs, with a fixed number of queries. Thread-safe. */
@Component
public final class RunTones {

    private final LongestWaits waits;
    private final StartableRunbooks startable;

    RunTones(LongestWaits waits, StartableRunbooks startable) {
        this.waits = waits;
        this.startable = startable;
    }

    /** Maps each run's id to its status. */
    public Map<String, Tone> byRunId(List<RunFacts> runs) {
        Set<String> broken = waits.stuckRunIds();
        Set<String> asking = waits.askingRunIds();
        RunbookEnds ends = startable.ends();
        return runs.stream().collect(Collectors.toMap(RunFacts::id, run -> tone(run, broken, asking, ends)));
    }

    private static Tone tone(RunFacts run, Set<String> broken, Set<String> asking, RunbookEnds ends) {
        if (!run.isActive()) {
            return run.tone(ends.findReachedBy(run));
        }
        if (broken.contains(run.id())) {
            return Tone.bad;
        }
        return asking.contains(run.id()) ? Tone.waits : Tone.work;
    }
}
