package io.quiesce.web.evidence;

/**
 * Counts the commands of one step on one node, by outcome.
 *
 * @param fine commands that exited with code 0
 * @param answered commands that exited with another code, or were never sent; the API calls both {@code answered}
 * @param unknown commands that were sent and got no answer; they may or may not have taken effect
 * @param underway commands that have not ended
 */
public record CommandTally(
        String node, String step, String stepName, long fine, long answered, long unknown, long underway) {}
