package io.quiesce.runs;

import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.SearchChoices.Ends;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Determines the status of each run in a list. Thread-safe. */
@Component
final class Fares {

    private final LongestWaits waits;
    private final SearchChoices startable;

    Fares(LongestWaits waits, SearchChoices startable) {
        this.waits = waits;
        this.startable = startable;
    }

    /** Maps each run's id to its status. */
    Map<String, Tone> of(List<Facts> runs) {
        Set<String> broken = waits.broken();
        Set<String> asking = waits.asking();
        Ends ends = startable.ends();
        return runs.stream().collect(Collectors.toMap(Facts::id, run -> tone(run, broken, asking, ends)));
    }

    /** Returns the same status as the run's own page. */
    private static Tone tone(Facts run, Set<String> broken, Set<String> asking, Ends ends) {
        if (!run.goesOn()) {
            return Answer.tone(run, ends.of(run));
        }
        if (broken.contains(run.id())) {
            return Tone.bad;
        }
        return asking.contains(run.id()) ? Tone.waits : Tone.work;
    }
}
