package io.quiesce.steps;

import io.quiesce.command.FilledLine;
import io.quiesce.work.InputCheck;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the inputs of a command step together. An act may have a longer time limit than a read. */
final class CommandInputs implements InputCheck {

    @Override
    public Optional<String> refusal(Map<String, String> fixed) {
        return fault(fixed, fixed.getOrDefault("acts", "no").equals("yes"));
    }

    /** For a step that always acts, and so has no input {@code acts}. */
    static final class OfAct implements InputCheck {
        @Override
        public Optional<String> refusal(Map<String, String> fixed) {
            return fault(fixed, true);
        }
    }

    private static Optional<String> fault(Map<String, String> fixed, boolean acts) {
        return Optional.ofNullable(fixed.get("within"))
                .flatMap(within -> CommandOrder.withinFault(within, CommandOrder.longest(acts)))
                .or(() -> Optional.ofNullable(fixed.get("exitCodes")).flatMap(CommandOrder::exitCodeFault))
                .or(() -> Stream.of("command", "before", "after")
                        .flatMap(name -> Stream.ofNullable(fixed.get(name)))
                        .flatMap(line -> FilledLine.of(line).fault().stream())
                        .findFirst());
    }
}
