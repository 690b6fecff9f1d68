package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.files.LimitExceededException;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/**
 * Checks the size of runbooks with each call replaced by the process that it calls, as a plan lists them. Twenty
 * processes that each call the next one twice make a million steps.
 */
public final class LimitRules {

    static final int MAX_EXPANDED_NODES = 100_000;
    static final int MAX_NESTING = 256;

    private final Contents contents;
    private final Set<Diagram> callers = new HashSet<>();
    private long nodes;

    private LimitRules(Contents contents) {
        this.contents = contents;
    }

    public static Violation violation(LimitExceededException excess) {
        return new Violation(
                excess.file(), Rule.LIMIT_EXCEEDED, String.valueOf(excess.getMessage()), LimitExceededException.REMEDY);
    }

    public static Violation tooMuchWork() {
        return new Violation(
                "the deployment",
                Rule.LIMIT_EXCEEDED,
                "Checking it exceeds the limit of %s units of work.".formatted(number(WorkBudget.MAX_UNITS)),
                LimitExceededException.REMEDY);
    }

    public static Optional<Violation> expansion(Contents contents) {
        LimitRules rules = new LimitRules(contents);
        for (Diagram runbook : contents.all().filter(Diagram::isStartable).toList()) {
            Optional<String> limit = rules.expand(runbook, 1);
            if (limit.isPresent()) {
                String problem = "With each call replaced by its process, it exceeds the limit of %s.";
                return Optional.of(runbook.violation(
                        Rule.LIMIT_EXCEEDED,
                        runbook.process(),
                        problem.formatted(limit.get()),
                        LimitExceededException.REMEDY));
            }
        }
        return Optional.empty();
    }

    /** Returns the limit that the process exceeds. A process that calls itself counts once. */
    private Optional<String> expand(Diagram diagram, int level) {
        if (!callers.add(diagram)) {
            return Optional.empty();
        }
        for (FlowNode node : diagram.all(FlowNode.class).toList()) {
            int levelOfNode = level + diagram.scopesAround(node).size() - 1;
            if (++nodes > MAX_EXPANDED_NODES) {
                return Optional.of(number(MAX_EXPANDED_NODES) + " tasks, events and gateways");
            }
            if (levelOfNode > MAX_NESTING) {
                return Optional.of(MAX_NESTING + " levels of sub-processes and calls");
            }
            if (node instanceof CallActivity call) {
                Optional<String> limit = contents.called(call).flatMap(called -> expand(called, levelOfNode + 1));
                if (limit.isPresent()) {
                    return limit;
                }
            }
        }
        callers.remove(diagram);
        return Optional.empty();
    }

    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }
}
