package io.quiesce.steps.drawn;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.CheckOutput;
import io.quiesce.run.step.Run;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Runs the checks before and after a command of a diagram. Each method returns the nodes whose check does not hold. */
record CommandChecks(ParsedCommand order, RunScripts scripts, Run run) {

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
            run.nodes(about)
                    .ask(target -> check(when, line.get(), target))
                    .forEach((target, answer) -> answer.ifPresent(failed -> refused.put(target, failed)));
        }
        return refused;
    }

    private Optional<FailedCheck> check(String when, String line, Target about) {
        Command command = order.check(when, line, about);
        Function<Target, CommandResult> ask = place -> scripts.runner().run(place, command);
        List<Target> askedOn = order.pace().askedOn();
        Map<Target, CommandResult> results = askedOn.isEmpty()
                ? Map.of(about, ask.apply(about))
                : scripts.firstAnswer(line, askedOn, ask, CheckOutput::isAnswer);
        List<String> silences = new ArrayList<>();
        for (Map.Entry<Target, CommandResult> one : results.entrySet()) {
            if (one.getValue() instanceof Exited exited && exited.isAnswer()) {
                String no = "'%s' failed (%s)".formatted(command.line(), Reading.endingText(exited));
                return exited.ok() ? Optional.empty() : Optional.of(new FailedCheck(no, false));
            }
            silences.add(one.getKey().node() + ": " + Reading.endingText(one.getValue()));
        }
        String why = "the result of '%s' is unknown (%s)".formatted(line, String.join("; ", silences));
        return Optional.of(new FailedCheck(why, true));
    }
}
