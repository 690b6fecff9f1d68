package io.quiesce.runs;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Determines the status of each run in a list. Thread-safe. */
@Component
final class RunTones {

    private final LongestWaits waits;
    private final StartableRunbooks startable;

    RunTones(LongestWaits waits, StartableRunbooks startable) {
        this.waits = waits;
        this.startable = startable;
    }

    /** Maps each run's id to its status. */
    Map<String, Tone> of(List<RunFacts> runs) {
        Set<String> broken = waits.stuckRunIds();
        Set<String> asking = waits.askingRunIds();
        RunbookEnds ends = startable.ends();
        return runs.stream().collect(Collectors.toMap(RunFacts::id, run -> tone(run, broken, asking, ends)));
    }

    /** Returns the same status as the run's own page. */
    private static Tone tone(RunFacts run, Set<String> broken, Set<String> asking, RunbookEnds ends) {
        if (!run.goesOn()) {
            return RunSummary.tone(run, ends.of(run));
        }
        if (broken.contains(run.id())) {
            return Tone.bad;
        }
        return asking.contains(run.id()) ? Tone.waits : Tone.work;
    }
}
