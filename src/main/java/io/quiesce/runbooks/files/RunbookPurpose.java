package io.quiesce.runbooks.files;

import io.quiesce.inventory.Inventory;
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

    /** Returns the purpose of a runbook that declares none. Only the stack's own shutdown and restart have one. */
    public static RunbookPurpose byName(String runbook, String cluster, Inventory inventory) {
        String stack =
                inventory.clusterOrSite(cluster).map(its -> its.stack().id()).orElse("");
        if (runbook.equals(stack + "-shutdown")) {
            return SHUTDOWN;
        }
        return runbook.equals(stack + "-restart") ? RESTART : OTHER;
    }
}
