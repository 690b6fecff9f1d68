package io.quiesce.core.facts;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Something that the pre-flight checks have found: a blocker, a warning or a note.
 *
 * @param subject the node, vPool or cluster concerned
 * @param text one sentence or two for an operator
 * @param kind the key under which consent covers a finding whose text varies, for example with an amount; null if the
 *     code and its values are the key
 * @param code the {@link FindingCode#id}; null in older records
 * @param values what the text was filled with, by name; empty in older records
 * @param noteOnBattery see {@link FindingCode#isNoteOnBattery}
 * @param notChecked see {@link FindingCode#isNotChecked}
 */
public record Finding(
        FindingSeverity severity,
        String subject,
        String text,
        @Nullable String kind,
        @Nullable String code,
        Map<String, List<String>> values,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean noteOnBattery,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean notChecked)
        implements Comparable<Finding> {

    private static final int MAX_TEXT_LENGTH = 1000;

    public Finding {
        if (subject.isBlank() || text.isBlank()) {
            throw new IllegalArgumentException("a finding about '%s' says '%s'".formatted(subject, text));
        }
        values = values == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** @param values in the order in which the code names them */
    public static Finding of(FindingSeverity severity, String subject, FindingCode code, Object... values) {
        return new Finding(
                severity,
                subject,
                code.text(values),
                null,
                code.id(),
                code.template().named(values),
                code.isNoteOnBattery(),
                code.isNotChecked());
    }

    /** Returns a copy that is identified by this key instead of by its text. */
    public Finding withKind(String word) {
        return new Finding(severity, subject, text, word, code, values, noteOnBattery, notChecked);
    }

    public Finding withSubject(String other) {
        return new Finding(severity, other, text, kind, code, values, noteOnBattery, notChecked);
    }

    Finding asNoteOnBattery() {
        return new Finding(severity, subject, text, kind, code, values, true, notChecked);
    }

    /** Whether this finding still blocks, or still needs consent, during a power failure. A blocker always does. */
    public boolean countsOnBattery() {
        return severity == FindingSeverity.BLOCKS || (severity == FindingSeverity.NEEDS_CONSENT && !noteOnBattery);
    }

    /** Whether consent to this finding extends to {@code other}, which must be the same finding and no more severe. */
    public boolean covers(Finding other) {
        return subject.equals(other.subject) && isSame(other) && severity.compareTo(other.severity) <= 0;
    }

    /** Only a finding that was stored without a code is compared by its sentence. */
    private boolean isSame(Finding other) {
        if (kind != null) {
            return kind.equals(other.kind);
        }
        return code == null || other.code == null
                ? text.equals(other.text)
                : code.equals(other.code) && values.equals(other.values);
    }

    public static Finding blocks(String subject, FindingCode code, Object... values) {
        return of(FindingSeverity.BLOCKS, subject, code, values);
    }

    public static Finding needsConsent(String subject, FindingCode code, Object... values) {
        return of(FindingSeverity.NEEDS_CONSENT, subject, code, values);
    }

    public static Finding informs(String subject, FindingCode code, Object... values) {
        return of(FindingSeverity.INFORMS, subject, code, values);
    }

    /** Joins the first {@code max} findings, each with its subject. */
    public static String sentences(List<Finding> findings, int max) {
        return findings.stream()
                .limit(max)
                .map(finding -> abridged(finding.subject + ": " + finding.text))
                .collect(Collectors.joining(" "));
    }

    /**
     * Shortens a text for a message or a form. A finding names all its objects, which may be thousands. Its end is
     * kept, because that says what to do.
     */
    public static String abridged(String text) {
        if (text.length() <= MAX_TEXT_LENGTH) {
            return text;
        }
        int start = text.lastIndexOf(' ', MAX_TEXT_LENGTH / 2) + 1;
        int end = Math.max(text.indexOf(' ', text.length() - MAX_TEXT_LENGTH / 4), text.length() - MAX_TEXT_LENGTH / 4);
        return "%s[… %d characters left out; the run's plan page has them]%s"
                .formatted(text.substring(0, start), end - start, text.substring(end));
    }

    /** The most severe first, then by subject and text. */
    @Override
    public int compareTo(Finding other) {
        int order = severity.compareTo(other.severity);
        order = order != 0 ? order : subject.compareTo(other.subject);
        return order != 0 ? order : text.compareTo(other.text);
    }
}
