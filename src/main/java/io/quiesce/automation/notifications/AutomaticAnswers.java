package io.quiesce.automation.notifications;

import java.util.Set;

/** Names the questions that Quiesce may be about to answer by itself, so that nobody is asked needlessly. */
public interface AutomaticAnswers {

    /** Returns the ids of the open tasks for which it is not decided yet whether a person has to answer. */
    Set<String> pendingTasks();
}
