package io.quiesce.notices;

import java.util.Optional;

/** Describes runs in the same words as the run pages. The package {@code runs} implements this interface. */
public interface KnownRuns {

    /** Returns empty if the run is no longer stored. */
    Optional<KnownRun> of(String run);

    /**
     * Returns the wording of a question. Falls back to the task's name if the form cannot be read.
     *
     * @param name the name of the task
     */
    KnownQuestion question(String task, String name, String cluster);

    /** Returns the name of a step in the diagram of this process definition. */
    String step(String definition, String activity);

    /**
     * A run as its page describes it.
     *
     * @param node empty if the run is about the whole cluster
     * @param ending how the run ended; empty while it is in progress
     */
    record KnownRun(String cluster, String node, String runbook, String ending) {}

    /**
     * The wording of a question.
     *
     * @param sentence the question, without the name of the cluster
     * @param detail the opening text of the form; empty if there is none
     */
    record KnownQuestion(String sentence, String detail) {}
}
