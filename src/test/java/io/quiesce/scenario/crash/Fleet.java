package io.quiesce.scenario.crash;

import io.quiesce.scenario.crash.Journey.Route;
import java.util.List;

/** Clusters that make their voyages of the crash matrix together. Each fleet can be run alone. */
enum Fleet {
    STACKS_IN_JAVA("", Journey.ALL),
    SHARED_STEPS("shared steps: ", SharedStepJourneys.ALL);

    private final String prefix;
    private final List<Route> routes;

    Fleet(String prefix, List<Route> routes) {
        this.prefix = prefix;
        this.routes = routes;
    }

    /** The name under which a voyage of this fleet is stored and selected. */
    String voyage(String name) {
        return prefix + name;
    }

    List<Route> routes() {
        return routes;
    }

    List<String> runbooks() {
        return routes.stream()
                .flatMap(route -> route.journeys().stream())
                .map(Journey::runbook)
                .distinct()
                .toList();
    }

    /** The rows of the matrix, as {@code RUNBOOK/PROCESS/STEP}. */
    List<String> steps() {
        return runbooks().stream()
                .flatMap(runbook -> CrashResults.steps(runbook).stream().map(step -> runbook + "/" + step))
                .toList();
    }
}
