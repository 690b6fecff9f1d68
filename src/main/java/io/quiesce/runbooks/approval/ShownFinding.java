package io.quiesce.runbooks.approval;

import io.quiesce.plan.Finding;
import java.util.Locale;

/**
 * A finding as the forms of plans show it.
 *
 * @param severity the value that conditions in forms test, including forms of earlier releases
 * @param importance the label shown to people
 */
public record ShownFinding(String severity, String importance, String subject, String text) {

    public static ShownFinding of(Finding finding) {
        String importance =
                switch (finding.severity()) {
                    case BLOCKS -> "Must be fixed first";
                    case NEEDS_CONSENT -> "You accept this";
                    case INFORMS -> "Note";
                };
        String severity = finding.severity().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new ShownFinding(severity, importance, finding.subject(), finding.text());
    }

    ShownFinding abridged() {
        return new ShownFinding(severity, importance, Finding.abridged(subject), Finding.abridged(text));
    }
}
