package io.quiesce.steps.support;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the applications of the inventory. */
public enum ApplicationCode implements FindingCode {
    RUNS("The application {application} runs on {nodes}.", "application", "nodes"),
    RUNS_NOWHERE("The application {application} does not run on {nodes}.", "application", "nodes"),
    NOT_SEEN_RUNNING(
            "The application {application} does not run on {nodes}. The other nodes could not be checked.",
            "application",
            "nodes"),
    STATE_UNKNOWN(
            "The running command of the application {application} gives no answer here: {reason}. Its step will stop"
                    + " and ask about this node. If the application never runs here, name its nodes in the"
                    + " inventory.",
            "application",
            "reason"),
    NONE_HALTED("No earlier run has left an application stopped."),
    STILL_HALTED(
            "Earlier runs have stopped {applications}. Those on the nodes of this step are started, unless they have moved to another node.",
            "applications"),
    HALTED_ELSEWHERE_LATER(
            "The step does not start {applications}, since a later run has stopped the same on another node. Start"
                    + " it by hand if it belongs on both.",
            "applications");

    private final FindingTemplate template;

    ApplicationCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "application";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
