package io.quiesce.web.evidence;

import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one step of a series' child has sent to one node, however often it was polled.
 *
 * @param run the child's id
 * @param what what its script says that it has done, or else the sentence of the script, or the label of its step
 */
public record ChildChange(String run, Instant at, String node, String what) {

    private static final Pattern DONE = Pattern.compile("(?m)^done: (.+)$");

    static String inWords(@Nullable String output, String otherwise) {
        String done = DONE.matcher(Objects.toString(output, ""))
                .results()
                .map(line -> line.group(1))
                .collect(Collectors.joining(" "));
        return done.isEmpty() ? otherwise : done;
    }
}
