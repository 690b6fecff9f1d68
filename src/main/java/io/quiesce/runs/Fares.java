package io.quiesce.runs;

import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.State;
import io.quiesce.runs.SearchChoices.Ends;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Determines the status of each run in a list. Thread-safe. */
@Component
final class Fares {

    private final LongestWaits waits;
    private final SearchChoices choices;

    Fares(LongestWaits waits, SearchChoices choices) {
        this.waits = waits;
        this.choices = choices;
    }

    /** Maps each run's id to its status. */
    Map<String, Tone> of(List<Facts> runs) {
        Set<String> broken = waits.broken();
        Set<String> asking = waits.asking();
        Ends ends = choices.ends();
        Map<String, Tone> tones = new HashMap<>();
        runs.forEach(run -> tones.put(run.id(), tone(run, broken, asking, ends)));
        return tones;
    }

    /** Returns the same status as the run's own page. */
    private static Tone tone(Facts run, Set<String> broken, Set<String> asking, Ends ends) {
        if (run.state() != State.running) {
            return Answer.tone(run, ends.of(run));
        }
        return broken.contains(run.id()) ? Tone.bad : asking.contains(run.id()) ? Tone.waits : Tone.work;
    }
}
