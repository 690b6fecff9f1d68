package io.quiesce.run.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A finding as the forms of plans show it.
 *
 * @param severity the value that conditions in forms test
 * @param importance the label shown to people
 * @param code the stable id of the finding; absent in older plans
 * @param notChecked whether it is a note about something that could not be checked; a warning stays a warning
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ShownFinding(
        String severity,
        String importance,
        String subject,
        String text,
        @Nullable String code,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean notChecked) {

    public static ShownFinding of(Finding finding) {
        boolean notChecked = finding.notChecked() && finding.severity() == FindingSeverity.INFORMS;
        String importance = switch (finding.severity()) {
            case BLOCKS -> "Must be fixed first";
            case NEEDS_CONSENT -> "You accept this";
            case INFORMS -> notChecked ? "Not checked" : "Note";
        };
        String severity = finding.severity().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new ShownFinding(severity, importance, finding.subject(), finding.text(), finding.code(), notChecked);
    }

    FindingSeverity effect() {
        return FindingSeverity.valueOf(severity.toUpperCase(Locale.ROOT).replace(' ', '_'));
    }

    ShownFinding abridged() {
        return new ShownFinding(
                severity, importance, Finding.abridged(subject), Finding.abridged(text), code, notChecked);
    }
}
