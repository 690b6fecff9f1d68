package io.quiesce.steps.support;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the nodes and applications that a person left out of a run. */
public enum LeaveOutCode implements FindingCode {
    NODE_UP("This node is left out. It stays as it is, with all that runs there."),
    NODE_OFF("This node is left out, and it is off: {state}. Nothing runs there that could take over.", "state"),
    NODE_SILENT(
            "This node is left out, and it does not answer: {state}. Do not count on anything that should run"
                    + " there.",
            "state"),
    NODE_MAY_BE_OFF(
            "This node is left out, and it may be off: {state}. Do not count on anything that should run there.",
            "state"),
    APPLICATION("This application is left out: the run neither stops nor starts it. If it runs while its storage or"
            + " its host goes off, it is not stopped cleanly.");

    private final FindingTemplate template;

    LeaveOutCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "left-out";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
