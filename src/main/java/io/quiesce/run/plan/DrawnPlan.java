package io.quiesce.run.plan;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of a plan that lists the <i>drawn</i> commands: those defined in the diagram rather than in Java. A person
 * approves this list. Pure.
 *
 * @param rows one for each command, in the order in which a run reaches them
 * @param findings findings about these commands, such as why one cannot be carried out
 * @param scripts the text of each script and of each file that one uses, by name
 * @param idle the paths of the steps that will send nothing. The view of the plan leaves their rows out
 * @param javaSteps each Java step that changes hosts, by its bean name
 * @param runbookSha256 covers all files of the runbook
 * @param sequence all service tasks in execution order. It orders the view, and is not stored
 */
public record DrawnPlan(
        List<DrawnRow> rows,
        List<Finding> findings,
        Map<String, String> scripts,
        Set<List<String>> idle,
        Map<String, JavaStep> javaSteps,
        String runbookSha256,
        List<StepPosition> sequence) {

    /** Marks the start of a value that is not known yet. */
    public static final String GAP = "‹";

    /** @param candidates the nodes that are not left out; the stack's plan says which of them are in the scope */
    public record JavaStep(NodeScope scope, List<String> candidates) {}

    public DrawnPlan {
        rows = List.copyOf(rows);
        findings = List.copyOf(findings);
        scripts = Map.copyOf(scripts);
        idle = Set.copyOf(idle);
        javaSteps = Map.copyOf(javaSteps);
        sequence = List.copyOf(sequence);
    }

    public DrawnPlan(List<DrawnRow> rows, List<Finding> findings) {
        this(rows, findings, Map.of(), Set.of(), Map.of(), "", List.of());
    }
}
