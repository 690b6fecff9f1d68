package io.quiesce.runbooks.rules.model;

import io.quiesce.core.command.Script;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.files.ScriptFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A step in a diagram that changes hosts, or sends them a command written in the diagram. <i>Drawn</i> means defined in
 * the diagram, not in Java.
 *
 * @param process the id of its process, which may be a phase of the runbook
 * @param path the ids of the calls that lead to its process, then the id of its task
 * @param name the name of its task, or of the call activity if that supplies its inputs
 * @param inputs the unevaluated inputs, from the task or else from the call of its phase. Those that the step does not
 *     declare are dropped, because they have no effect
 * @param after the names of the activities directly before the step; several where paths merge
 * @param scripts the scripts that its commands may name
 * @param properties the extension properties of its task, and of the call that supplies its command
 * @param hasReturn whether a call that leads to it declares how its nodes return to service if they cannot be spared
 */
public record DrawnAction(
        String process,
        List<String> path,
        String name,
        StepDescription step,
        Map<String, String> inputs,
        Placement placement,
        Stage stage,
        List<String> after,
        ScriptFiles scripts,
        Map<String, String> properties,
        boolean hasReturn) {

    /** Where a step stands relative to the first plan of its run. */
    public enum Stage {
        BEFORE_SURVEY,
        BEFORE_APPROVAL,
        LATER
    }

    public DrawnAction {
        Map<String, String> declared = new HashMap<>(inputs);
        declared.keySet().removeIf(input -> step.input(input).isEmpty());
        declared.replaceAll((input, value) -> value.strip());
        inputs = Map.copyOf(declared);
        properties = Map.copyOf(properties);
        path = List.copyOf(path);
        after = List.copyOf(after);
    }

    /** The id of its task. */
    public String element() {
        return path.getLast();
    }

    /** The bean name of the step. */
    public String bean() {
        return step.bean();
    }

    public CommandSpec spec() {
        return CommandSpec.of(bean(), inputs);
    }

    /** Returns an input; an empty text if the diagram does not give it. */
    public String input(String input) {
        return inputs.getOrDefault(input, "");
    }

    /** Returns an extension property, unless it is blank. */
    public Optional<String> property(String property) {
        return Optional.ofNullable(properties.get(property)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** Returns the script that the command in an input begins with. */
    public Optional<Script> script(String input) {
        return scripts.calledBy(input(input));
    }

    public DrawnAction named(String other) {
        return new DrawnAction(
                process, path, other, step, inputs, placement, stage, after, scripts, properties, hasReturn);
    }

    /** The ids of process and element, which together name a step within a runbook and its phases. */
    public String qualifiedId() {
        return process + "/" + element();
    }
}
