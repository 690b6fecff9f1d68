package io.quiesce.steps.support;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The note in which a plan lists the warnings that its run tolerates. */
public enum ToleranceCode implements FindingCode {
    TOLERATED("These warnings do not stop the run, even if they appear later: {names}.", "names");

    private final FindingTemplate template;

    ToleranceCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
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
