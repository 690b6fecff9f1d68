package io.quiesce.steps;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.MayStop;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A cluster that can spare any node, for tests of what a step does once it may. */
public final class SpareNodes implements MayStop {

    @Override
    public Optional<Outcome> ask(Run context, String step, Collection<Target> going) {
        return Optional.empty();
    }

    @Override
    public Optional<Outcome> awaitDrain(Run context, String step, Collection<Target> going) {
        return Optional.empty();
    }

    @Override
    public boolean isKeptInService(Run context, Target target) {
        return false;
    }

    @Override
    public List<Finding> preflight(Run context, List<Finding> found, Collection<String> ofStack) {
        return List.of();
    }

    @Override
    public boolean hasPassed(Run context, List<String> going, StoredPlan approved) {
        return true;
    }
}
