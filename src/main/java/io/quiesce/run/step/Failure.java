package io.quiesce.run.step;

import io.quiesce.core.basics.SecretMask;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a step could not do its work, for the person who decides how to continue. The command, output and text are each
 * cut to {@value #MAX_TEXT} characters.
 *
 * @param step the display name of the step
 * @param node the affected nodes, separated by commas, or empty
 * @param command the command line in question, or empty
 * @param output the host's output, or empty
 * @param text what went wrong, one or more sentences
 * @param whatSkipMeans the consequence that a person accepts by skipping
 * @param objects the things that failed, by name, such as volumes or nodes. Never truncated, because a skip applies to
 *     the list
 * @param unclear the objects whose state was reported as unknown. Never truncated, because the next try depends on the
 *     list. Empty in older records
 * @param silent the nodes whose silence alone caused the failure; once all answer, the step can be retried without a
 *     person. Empty if there was another cause, and in older records
 * @param notDown like {@code silent}, for nodes that were not down; the retry waits until all are off
 * @param passing the nodes that the cluster could not spare only because of a condition that may pass by itself
 * @param code the {@link FailureReason#code}; null in older records
 */
public record Failure(
        String step,
        String node,
        String command,
        String output,
        String text,
        String whatSkipMeans,
        List<String> objects,
        List<String> unclear,
        List<String> silent,
        List<String> notDown,
        List<String> passing,
        @Nullable String code) {

    /** The code of the BPMN error that a failed step raises. */
    public static final String CODE = "StepFailed";

    /** The code of the BPMN error that a step raises instead if its reason is {@link ReturnReason#NOT_SPARED}. */
    public static final String NOT_SPARED = "NodeNotSpared";

    private static final int MAX_TEXT = 3000;

    public Failure {
        command = cut(command);
        output = cut(output);
        text = cut(text);
        objects = List.copyOf(objects);
        unclear = unclear == null ? List.of() : List.copyOf(unclear);
        silent = silent == null ? List.of() : List.copyOf(silent);
        notDown = notDown == null ? List.of() : List.copyOf(notDown);
        passing = passing == null ? List.of() : List.copyOf(passing);
    }

    /** A failure that concerns no particular node or command. */
    public static Failure of(FailureReason reason, String step, String text) {
        return new Failure(
                step, "", "", "", text, "", List.of(), List.of(), List.of(), List.of(), List.of(), reason.code());
    }

    /** Returns a copy that concerns these nodes. They are also its {@link #objects}. */
    public Failure onNodes(Collection<String> nodes) {
        String names = String.join(", ", nodes);
        return new Failure(
                step,
                names,
                command,
                output,
                text,
                whatSkipMeans,
                List.copyOf(nodes),
                unclear,
                silent,
                notDown,
                passing,
                code);
    }

    public Failure withCommand(String line, String printed) {
        return new Failure(
                step, node, line, printed, text, whatSkipMeans, objects, unclear, silent, notDown, passing, code);
    }

    public Failure withObjects(List<String> names) {
        return withStepAndObjects(step, names);
    }

    public Failure withUnclear(List<String> names) {
        return new Failure(
                step, node, command, output, text, whatSkipMeans, objects, names, silent, notDown, passing, code);
    }

    /** Returns a copy that marks the failed objects as silent, but only if all of them are among these nodes. */
    public Failure withSilent(Collection<String> nodes) {
        List<String> alone = nodes.containsAll(objects) ? objects : List.of();
        return new Failure(
                step, node, command, output, text, whatSkipMeans, objects, unclear, alone, notDown, passing, code);
    }

    /** Returns a copy whose only cause is that these nodes were not down. */
    public Failure withNotDown(List<String> nodes) {
        return new Failure(
                step, node, command, output, text, whatSkipMeans, objects, unclear, silent, nodes, passing, code);
    }

    /** Returns a copy whose only cause is a passing condition that keeps these nodes from going down. */
    public Failure withPassing(List<String> nodes) {
        return new Failure(
                step, node, command, output, text, whatSkipMeans, objects, unclear, silent, notDown, nodes, code);
    }

    /** Whether the run returns the nodes to service, instead of asking a person. */
    public boolean leadsToReturn() {
        return ReturnReason.NOT_SPARED.code().equals(code);
    }

    /** Returns a copy with another step name and other objects. Skipping the failure skips these objects. */
    public Failure withStepAndObjects(String name, List<String> things) {
        return new Failure(
                name, node, command, output, text, whatSkipMeans, things, unclear, silent, notDown, passing, code);
    }

    /** Returns a copy with another {@link #whatSkipMeans}. */
    public Failure withSkipMeaning(String meaning) {
        return new Failure(
                step, node, command, output, text, meaning, objects, unclear, silent, notDown, passing, code);
    }

    /** Returns a copy with a sentence appended to the text. */
    public Failure withSentence(String sentence) {
        return new Failure(
                step,
                node,
                command,
                output,
                text + " " + sentence,
                whatSkipMeans,
                objects,
                unclear,
                silent,
                notDown,
                passing,
                code);
    }

    /** Returns a copy with the text of the failure that has led to this one. */
    public Failure withCause(Failure cause) {
        return withSentence(cause.text);
    }

    /** Returns a copy with the known secrets masked. Host output that a built-in step quotes may contain them. */
    public Failure masked() {
        SecretMask mask = SecretMask.KNOWN;
        return new Failure(
                step,
                node,
                command,
                mask.hide(output),
                mask.hide(text),
                whatSkipMeans,
                objects,
                unclear,
                silent,
                notDown,
                passing,
                code);
    }

    /** Returns the step and what went wrong, for people who are not shown the whole failure. */
    public String summary() {
        return "%s: %s".formatted(step, text);
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 1) + "…";
    }
}
