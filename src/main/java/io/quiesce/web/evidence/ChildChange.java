package io.quiesce.web.evidence;

import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change that one step of a series' child run made on one node. Repeated polls count as one change.
 *
 * @param run the child's id
 * @param what the {@code done:} lines of the script's output, or else the script's description, or the step's label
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
