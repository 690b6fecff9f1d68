package io.quiesce.record.transcript;

import java.util.Optional;

/**
 * An accepted answer, on its way into the record as a {@link Decision}.
 *
 * @param label the name of the choice in the form; empty if the form gives none
 * @param shown the data that the task showed, as JSON. It is evidence for auditors; no step reads it
 * @param forceRequest what the second person reads, as JSON; empty unless the choice is forceful
 */
public record Answer(
        AnsweredTask task,
        String person,
        String choice,
        String label,
        String comment,
        String shown,
        DecisionScope scope,
        Optional<String> forceRequest) {

    /** An answer without a form. */
    public Answer(
            AnsweredTask task,
            String person,
            String choice,
            String comment,
            String shown,
            DecisionScope scope,
            Optional<String> forceRequest) {
        this(task, person, choice, "", comment, shown, scope, forceRequest);
    }

    /**
     * The task that was answered.
     *
     * @param id the engine's id of the task
     * @param element the id of the user task in its diagram
     */
    public record AnsweredTask(String runId, String instanceId, String id, String element, Question question) {}
}
