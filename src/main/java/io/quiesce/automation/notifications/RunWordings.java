package io.quiesce.automation.notifications;

import java.util.Optional;

/** Describes runs in the same words as the run pages. The package {@code web.history} implements this interface. */
public interface RunWordings {

    /** Returns empty if the run is no longer stored. */
    Optional<RunWording> describeRun(String run);

    /** Returns the wording of a question. Falls back to the task's name if the form cannot be read. */
    NotificationQuestion question(String task, String taskName, String cluster);

    /** Returns the name of a step in the diagram of this process definition. */
    String step(String definition, String activity);
}
