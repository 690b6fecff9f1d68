package io.quiesce.steps.command;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs the checks before and after a command of a diagram. Each method returns the nodes whose check does not hold. */
record CommandChecks(CommandOrder order, CommandRunner runner, FanOut fanOut) {

    /** @param isSilence whether the check failed because no node answered */
    record FailedCheck(String why, boolean isSilence) {}

    Map<Target, FailedCheck> before(Collection<Target> about) {
        return check("before", order.pace().before(), about);
    }

    Map<Target, FailedCheck> after(Collection<Target> about) {
        return check("after", order.pace().after(), about);
    }

    static Map<Target, String> reasons(Map<Target, FailedCheck> refused) {
        Map<Target, String> why = new TreeMap<>();
        refused.forEach((target, failed) -> why.put(target, failed.why()));
        return why;
    }

    private Map<Target, FailedCheck> check(String when, Optional<String> line, Collection<Target> about) {
        Map<Target, FailedCheck> refused = new TreeMap<>();
        if (line.isPresent() && !about.isEmpty()) {
            fanOut.over(about, target -> check(when, line.get(), target))
                    .forEach((target, answer) -> answer.ifPresent(failed -> refused.put(target, failed)));
        }
        return refused;
    }

    private Optional<FailedCheck> check(String when, String line, Target about) {
        String silence = "";
        for (Target place : order.pace().askedAbout(about)) {
            Command command = order.check(when, line, about);
            CommandResult result = runner.run(place, command);
            if (result instanceof Exited exited && exited.isAnswer()) {
                String no = "'%s' says no (%s)".formatted(command.line(), Reading.endingText(result));
                return exited.ok() ? Optional.empty() : Optional.of(new FailedCheck(no, false));
            }
            silence = place.node() + ": " + Reading.endingText(result);
        }
        return Optional.of(new FailedCheck("nobody could say whether '%s' holds (%s)".formatted(line, silence), true));
    }
}
