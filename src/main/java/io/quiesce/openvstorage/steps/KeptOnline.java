package io.quiesce.openvstorage.steps;

import io.quiesce.steps.Excerpt;
import io.quiesce.transcript.Transcript;
import org.springframework.stereotype.Component;

/** Reports why a server was not stopped, in the transcript and at the end of the run. */
@Component
final class KeptOnline {

    private static final int LONGEST = 3900;

    private final Transcript transcript;

    KeptOnline(Transcript transcript) {
        this.transcript = transcript;
    }

    /** Notes the reason in the transcript and returns it, shortened to fit a process variable. */
    String report(String rootId, String server, String why) {
        transcript.note(rootId, server + " was not stopped: " + why);
        return Excerpt.of(why, LONGEST);
    }
}
