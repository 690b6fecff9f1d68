package io.quiesce.core.facts;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The findings that the results of checks become. */
public enum CheckCode implements FindingCode {
    WARNING("{check}: {sentence}[ Affected: {objects}.][ {advice}]"),
    CRITICAL("{check} is critical: {sentence}[ Affected: {objects}.][ {advice}]"),
    UNKNOWN("{check} is unknown: {sentence}[ Affected: {objects}.][ {advice}]");

    private static final String PREFIX = "check";

    private final FindingTemplate template;

    CheckCode(String sentence) {
        template = new FindingTemplate(sentence, List.of("check", "sentence", "objects", "advice"));
    }

    /** @param result not OK */
    static Finding finding(FindingSeverity severity, CheckResult result) {
        // the first line of a monitoring plugin has no full stop
        String sentence = result.sentence().matches(".*[.!?…]") ? result.sentence() : result.sentence() + ".";
        String advice = result.advice() == null ? "" : result.advice();
        CheckCode code = valueOf(result.status().name());
        Finding finding =
                Finding.of(severity, result.subject(), code, result.name(), sentence, result.objectNames(), advice);
        return result.has(CheckHint.NOTE_ON_BATTERY) ? finding.asNoteOnBattery() : finding;
    }

    /** Whether a finding with this {@link Finding#code} repeats the result of a check. */
    public static boolean includes(@Nullable String code) {
        return code != null && code.startsWith(PREFIX + ".");
    }

    @Override
    public String prefix() {
        return PREFIX;
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
