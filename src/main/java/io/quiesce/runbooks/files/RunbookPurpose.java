package io.quiesce.runbooks.files;

import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Process;

/** What a run of a runbook means during a power failure. A process declares it in {@link #PROPERTY}. */
public enum RunbookPurpose {
    /** Powers the whole cluster or site off. */
    SHUTDOWN,
    /** Powers it on again, so whoever starts it knows that the power is back. */
    RESTART,
    OTHER;

    public static final String PROPERTY = "runPurpose";

    /** Returns empty if the process declares none, or an unknown one. */
    public static Optional<RunbookPurpose> declaredBy(Process process) {
        return ExtensionProperty.findNonBlank(process, PROPERTY)
                .flatMap(value -> Stream.of(values())
                        .filter(purpose -> purpose.name().equalsIgnoreCase(value.strip()))
                        .findFirst());
    }

    /** The rule for a runbook that declares no purpose, such as a copy from release 1.3.0 or earlier. */
    public static RunbookPurpose guessFromId(String runbook) {
        if (runbook.contains("-shutdown")) {
            return SHUTDOWN;
        }
        return runbook.contains("-restart") ? RESTART : OTHER;
    }
}
