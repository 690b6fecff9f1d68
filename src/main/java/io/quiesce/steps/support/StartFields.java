package io.quiesce.steps.support;

import java.util.Map;

/** Names a start variable in an error, so that users of both the form and the API recognise it. */
public final class StartFields {

    private static final Map<String, String> LABELS = Map.of(
            "notBefore", "Start at",
            "notAfter", "Latest start",
            "drainLimit", "Timeout",
            "batchBy", "Batch by",
            "onlyNodes", "Only these nodes",
            "pauseBetween", "Wait between nodes",
            "patch", "Patch first",
            "onlyIfNeeded", "Reboot only if needed",
            "planOnly", "Plan only");

    private StartFields() {}

    /** Returns the subject of a sentence, such as {@code Start at (notBefore)} or {@code The field 'reason'}. */
    public static String label(String variable) {
        String label = LABELS.get(variable);
        return label == null ? "The field '%s'".formatted(variable) : "%s (%s)".formatted(label, variable);
    }
}
