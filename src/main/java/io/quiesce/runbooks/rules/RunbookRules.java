package io.quiesce.runbooks.rules;

import io.quiesce.inventory.Inventory;
import io.quiesce.work.StepCatalogue;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Checks a deployment against every {@link Rule}, using the catalogue of available steps. Stateless. */
@Component
public final class RunbookRules implements DeploymentRules {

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
        Contents contents = Contents.of(submission, steps, inventory, originals);
        List<Breach> breaches = Stream.of(Rule.values())
                .flatMap(rule -> rule.breaches(contents))
                .toList();
        List<ReviewedException> exceptions =
                ReviewedException.in(contents.diagrams().values());
        return Stream.concat(breaches.stream(), Safety.of(contents, breaches).stream())
                .filter(breach -> exceptions.stream().noneMatch(exception -> exception.allows(breach)))
                .distinct()
                .sorted(Comparator.comparing(Breach::file))
                .toList();
    }
}
