package io.quiesce.steps;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.MayStop;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A cluster that can spare any node, for tests of what a step does once it may. */
public final class SpareNodes implements MayStop {

    @Override
    public Optional<Outcome> ask(StepContext context, String step, Collection<Target> going) {
        return Optional.empty();
    }

    @Override
    public Optional<Outcome> awaitDrain(StepContext context, String step, Collection<Target> going) {
        return Optional.empty();
    }

    @Override
    public boolean isKeptInService(StepContext context, Target target) {
        return false;
    }

    @Override
    public List<Finding> preflight(StepContext context, List<Finding> found, Collection<String> ofStack) {
        return List.of();
    }

    @Override
    public boolean hasPassed(StepContext context, List<String> going, StoredPlan approved) {
        return true;
    }
}
