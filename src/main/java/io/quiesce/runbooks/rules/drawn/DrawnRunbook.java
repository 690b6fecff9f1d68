package io.quiesce.runbooks.rules.drawn;

import io.quiesce.run.plan.StepPosition;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.StackFiles;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.CallActivity;

/**
 * What a deployed runbook does on hosts, and how it differs from what Quiesce ships. Holds nothing of the parsed XML,
 * so it is immutable.
 *
 * @param shippedActions the actions that it would have if each process and each script with a shipped name were the
 *     shipped one
 * @param differences one for each edited process that has a shipped id
 * @param editedScripts the names of the scripts and used files that differ from the shipped ones
 * @param sequence all its service tasks, in execution order
 */
public record DrawnRunbook(
        Outline outline,
        List<DrawnAction> shippedActions,
        List<DiagramDifference> differences,
        StackFiles stackFiles,
        List<String> editedScripts,
        List<StepPosition> sequence) {

    /**
     * Nested calls multiply, so a few small files could yield millions of actions. Collection stops at one more than
     * this maximum, so that callers can detect the excess.
     */
    public static final int MAX_ACTIONS = 5000;

    /**
     * The steps of a runbook and its phases.
     *
     * @param actions in the order in which a run reaches them; a phase that is called twice is listed twice
     * @param bypassesApproval whether it has an approval that no arrow leads to
     */
    public record Outline(
            List<DrawnAction> actions, boolean hasPreflight, boolean hasApproval, boolean bypassesApproval) {
        public Outline {
            actions = List.copyOf(actions);
        }
    }

    /**
     * Reads a runbook and the phases that it calls.
     *
     * @param files all files of the runbook's deployment
     * @param shippedFiles the diagrams that come with Quiesce by file name, and the scripts by their names in a deployment
     */
    public static DrawnRunbook of(
            String runbook, Map<String, FileText> files, Map<String, FileText> shippedFiles, StepCatalogue steps) {
        Contents contents = Contents.of(files, steps);
        ScriptFiles scripts = new ScriptFiles(files);
        ScriptFiles shippedScripts = new ScriptFiles(shippedFiles);
        StackFiles stackFiles = new StackFiles(scripts, shippedScripts);
        Outline outline = ActionCollector.collect(runbook, contents.diagrams(), contents, scripts);
        List<String> editedScripts = editedScripts(outline, shippedScripts);
        List<StepPosition> sequence = StepSequence.collect(runbook, contents.diagrams());
        List<Diagram> edited = Optional.ofNullable(contents.diagrams().get(runbook)).stream()
                .flatMap(diagram -> contents.reachedFrom(diagram).stream())
                .filter(diagram -> shippedFiles.containsKey(fileOf(diagram.id())))
                .filter(diagram -> !Objects.equals(shippedFiles.get(fileOf(diagram.id())), files.get(diagram.file())))
                .toList();
        if (edited.isEmpty() && editedScripts.isEmpty()) {
            return new DrawnRunbook(outline, outline.actions(), List.of(), stackFiles, List.of(), sequence);
        }
        Map<String, Diagram> restored = new HashMap<>(contents.diagrams());
        // an original may call phases that the edited copy has dropped
        Diagram.reachable(edited.stream().map(Diagram::id).toList(), id -> {
            Optional<Diagram> original = Optional.ofNullable(shippedFiles.get(fileOf(id)))
                    .map(file -> Contents.of(Map.of(fileOf(id), file), steps)
                            .diagrams()
                            .get(id));
            original.ifPresent(diagram -> restored.put(id, diagram));
            return original.stream()
                    .flatMap(diagram -> diagram.all(CallActivity.class))
                    .map(CallActivity::getCalledElement)
                    .toList();
        });
        List<DiagramDifference> differences = edited.stream()
                .flatMap(copy -> DiagramDifference.between(restored.getOrDefault(copy.id(), copy), copy).stream())
                .toList();
        Outline shipped = ActionCollector.collect(runbook, restored, contents, scripts.replacedBy(shippedScripts));
        return new DrawnRunbook(outline, shipped.actions(), differences, stackFiles, editedScripts, sequence);
    }

    /** Returns the scripts of its deployment. */
    public ScriptFiles scripts() {
        return stackFiles.deployed();
    }

    /** Returns the files of the outline's scripts that have another text among the others. */
    public static List<String> editedScripts(Outline outline, ScriptFiles others) {
        return outline.actions().stream()
                .flatMap(action -> action.inputs().keySet().stream().flatMap(input -> action.script(input).stream()))
                .distinct()
                .flatMap(script -> script.files().entrySet().stream())
                .filter(file -> others.differs(file.getKey(), file.getValue()))
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
    }

    /** Each shipped process has a file of its own, named after its id. */
    private static String fileOf(String process) {
        return process + ".bpmn";
    }
}
