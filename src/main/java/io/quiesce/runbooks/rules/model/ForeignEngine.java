package io.quiesce.runbooks.rules.model;

import java.util.Map;
import java.util.Optional;

/** Other engines that run BPMN. Each keeps its steps, forms and settings in a namespace of its own. */
final class ForeignEngine {

    private static final Map<String, String> ENGINES = Map.of(
            "http://operaton.org/schema/1.0/bpmn", "Operaton",
            "http://camunda.org/schema/zeebe/1.0", "Camunda 8",
            "http://flowable.org/bpmn", "Flowable",
            "http://www.jboss.org/drools", "jBPM");

    /** Camunda 7 reads its own namespace, and that of Activiti, from which it was forked. */
    private static final String OURS = "http://camunda.org/schema/1.0/bpmn";

    private static final String OLD = "http://activiti.org/bpmn";

    private ForeignEngine() {}

    /** Names the other engine that a diagram is made for; empty if none, or if it also has one of our namespaces. */
    static Optional<String> detect(String diagram) {
        return diagram.contains(OURS) || diagram.contains(OLD)
                ? Optional.empty()
                : ENGINES.entrySet().stream()
                        .filter(engine -> Expressions.quotes(diagram, engine.getKey()))
                        .map(engine -> "%s (%s)".formatted(engine.getValue(), engine.getKey()))
                        .findFirst();
    }
}
