package io.quiesce.steps.support;

import io.quiesce.core.command.FilledLine;
import io.quiesce.run.step.InputCheck;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules and texts that the inputs of all command steps share. Also validates these inputs together. */
public final class CommandInputs implements InputCheck {

    /** Uses only the regex syntax that Java and the Modeler share. */
    public static final String COMMAND = "(?![^\\n\\r]*[$#]\\{)[^\\n\\r]{1,3900}";

    public static final String ONE_LINE = "must be one line of at most 3900 characters, without ${ or #{ (write $NAME"
            + " for a variable of the shell, and '$''{Version}' to pass these characters to a program)";
    public static final String EXIT_CODES = "[0-9]{1,3}( *, *[0-9]{1,3})*";

    /** The placeholders that always hold user input, and so must never run as code. */
    private static final Set<String> USER_INPUTS = Set.of("reason", "person");

    private static final Duration MAX_READ_ONLY_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration MAX_CHANGE_TIMEOUT = Duration.ofDays(7);

    @Override
    public Optional<String> refusal(Map<String, String> fixed) {
        return fault(fixed, fixed.getOrDefault("acts", "no").equals("yes"));
    }

    /** For a step that makes a change unless its input {@code acts} says otherwise. */
    public static final class ChangeByDefault implements InputCheck {
        @Override
        public Optional<String> refusal(Map<String, String> fixed) {
            return fault(fixed, !"no".equals(fixed.get("acts")));
        }
    }

    private static Optional<String> fault(Map<String, String> fixed, boolean isChange) {
        Function<String, Optional<String>> ofLine =
                line -> FilledLine.of(line).fault().or(() -> FilledLine.of(line).codeFault(USER_INPUTS::contains));
        return faultIn(fixed.get("within"), timeout -> timeoutFault(timeout, isChange))
                .or(() -> faultIn(fixed.get("exitCodes"), CommandInputs::exitCodeFault))
                .or(() -> faultIn(fixed.get("command"), ofLine))
                .or(() -> faultIn(fixed.get("before"), ofLine))
                .or(() -> faultIn(fixed.get("after"), ofLine));
    }

    private static Optional<String> faultIn(@Nullable String input, Function<String, Optional<String>> rule) {
        return input == null ? Optional.empty() : rule.apply(input);
    }

    /** Returns why a time limit is invalid, as a sentence without its full stop. */
    public static Optional<String> timeoutFault(String text, boolean isChange) {
        Duration timeout;
        try {
            timeout = Duration.parse(text);
        } catch (DateTimeParseException e) {
            return Optional.of("'within' is '%s', expected a duration such as PT1M".formatted(text));
        }
        Duration longest = isChange ? MAX_CHANGE_TIMEOUT : MAX_READ_ONLY_TIMEOUT;
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(longest) > 0) {
            return Optional.of("'within' is %s, expected more than zero and at most %s%s"
                    .formatted(timeout, longest, isChange ? "" : ", which is the maximum for a read-only command"));
        }
        return Optional.empty();
    }

    /** Returns why a list of exit codes is invalid, as a sentence without its full stop. */
    public static Optional<String> exitCodeFault(String text) {
        Stream<Integer> tooHigh = numbers(text).filter(code -> code > 255);
        return tooHigh.findFirst().map("'exitCodes' has %d, and no exit code is above 255"::formatted);
    }

    public static Stream<Integer> numbers(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).map(Integer::valueOf);
    }

    /**
     * Returns an error if the line would execute a value from a form or a host as shell code.
     *
     * @param values the values that are known so far, without those that a host will supply later
     */
    public static Optional<String> valueFault(String line, RunScope scope, Map<String, List<String>> values) {
        return FilledLine.of(line).codeFault(values, scope.cluster().facts()).map(why -> lineFault(line, why));
    }

    /** Says why the placeholders of a line cannot be filled in. */
    public static String lineFault(String line, IllegalArgumentException unusable) {
        return lineFault(line, String.valueOf(unusable.getMessage()));
    }

    private static String lineFault(String line, String why) {
        return "The command is '%s', and %s.".formatted(line, why);
    }
}
