package io.quiesce.runbooks.rules;

import io.quiesce.inventory.Inventory;
import io.quiesce.work.StepCatalogue;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Checks a deployment against every {@link Rule}, using the catalogue of available steps. Stateless. */
@Component
public final class RunbookRules implements DeploymentRules {

    private static final Set<Rule> OF_EXPRESSIONS = Set.of(Rule.UNDEFINED_VARIABLE, Rule.BROKEN_EXPRESSION);

    private final StepCatalogue steps;
    private final Inventory inventory;
    private final Originals originals;

    public RunbookRules(StepCatalogue steps, Inventory inventory, Originals originals) {
        this.steps = steps;
        this.inventory = inventory;
        this.originals = originals;
    }

    @Override
    public List<Breach> breaches(Submission submission) {
        try {
            Contents contents = Contents.of(submission, steps, inventory, originals, WorkBudget.forDeployment());
            return LimitRules.expansion(contents).map(List::of).orElseGet(() -> breaches(contents));
        } catch (WorkBudget.Exhausted exhausted) {
            return List.of(LimitRules.tooMuchWork());
        }
    }

    private static List<Breach> breaches(Contents contents) {
        List<ReviewedException> exceptions =
                ReviewedException.in(contents.diagrams().values());
        Predicate<Breach> counts = breach -> exceptions.stream().noneMatch(exception -> exception.allows(breach));
        List<Breach> breaches = Stream.of(Rule.values())
                .flatMap(rule -> rule.breaches(contents))
                .filter(counts)
                .toList();
        return Stream.concat(
                        withoutConsequences(breaches),
                        Safety.of(contents, breaches).stream().filter(counts))
                .distinct()
                .sorted(Comparator.comparing(Breach::file))
                .toList();
    }

    /** In a refused value, the shell's <code>${name}</code> looks like an expression of the engine. */
    private static Stream<Breach> withoutConsequences(List<Breach> breaches) {
        Set<List<String>> refused = breaches.stream()
                .filter(breach -> breach.rule() == Rule.REFUSED_VALUE)
                .map(Breach::place)
                .collect(Collectors.toSet());
        return breaches.stream()
                .filter(breach -> !OF_EXPRESSIONS.contains(breach.rule()) || !refused.contains(breach.place()));
    }
}
