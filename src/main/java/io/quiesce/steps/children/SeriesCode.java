package io.quiesce.steps.children;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the turns of a series. Those of its children keep their own codes. */
public enum SeriesCode implements FindingCode {
    NO_RUNBOOK("The runbook '{runbook}', which is to run on each node, is not deployed.", "runbook"),
    NESTED("A series cannot be the runbook of another series."),
    INVALID_NODES("The nodes of the series cannot be selected. {why}", "why"),
    NO_SUCH_CHECK("The order depends on the check '{check}', but no check of this name has run.", "check"),
    NOT_OF_SERIES("This runbook does not apply to {nodes&}. It is for: {selector}.", "nodes", "selector"),
    NO_BATCH(
            "{nodes&} {nodes|has|have} no single value for the fact '{fact}', which the batches need.",
            "nodes",
            "fact"),
    NO_EARLIER_SERIES("No earlier series of {runbook} has run on this cluster, so none has left a node.", "runbook"),
    CONTINUES("The series {run} left {nodes?no node}.", "run", "nodes"),
    REBOOTED_BEFORE(
            "{nodes&} {nodes|has|have} rebooted in that series, but failed afterwards. This series does the whole job again."
                    + " If that is not needed, reject the plan, and start a series with {nodes|it|them} under Leave out.",
            "nodes"),
    NOT_NEEDED("{nodes&} {nodes|needs|need} no reboot, and {nodes|stays as it is|stay as they are}.", "nodes"),
    NOTHING_TO_DO("No nodes remain. The series changes nothing."),
    TOO_LATE("No node may start after {time}, and that time has passed.", "time"),
    NO_PLAN("The plan for this child run could not be made. {why}", "why");

    private final FindingTemplate template;

    SeriesCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "series";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
