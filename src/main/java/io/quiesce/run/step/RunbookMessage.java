package io.quiesce.run.step;

import java.util.List;

/**
 * A notification that a run sends to groups of people.
 *
 * @param id 64 characters at most
 * @param run the run that it is about
 * @param person who started the run
 * @param reason why the person started it
 * @param text its first line is a title
 */
public record RunbookMessage(
        String id, String run, String cluster, String person, String reason, List<String> groups, String text) {

    public RunbookMessage {
        groups = List.copyOf(groups);
    }
}
