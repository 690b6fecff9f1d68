package io.quiesce.steps.support;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** What a plan says about the warnings that its run tolerates. */
public enum ToleranceCode implements FindingCode {
    TOLERATED("These warnings do not stop the run, even if they appear later: {names}.", "names"),
    NOTHING_TO_REMOVE(
            "The inventory lists {name} under not-tolerated, but the stack tolerates no warning of that name. Correct the name, or remove it.",
            "name");

    private final FindingTemplate template;

    ToleranceCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == NOTHING_TO_REMOVE;
    }

    @Override
    public String prefix() {
        return "warnings";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
