package io.quiesce.steps.children;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the clusters of a site. Those of their own plans keep their codes. */
public enum SiteCode implements FindingCode {
    STAYS_ON("The cluster stays on, because there is no runbook {runbook}.", "runbook"),
    LAYOUT_STAYS_ON("The cluster stays on, because its shutdown refuses it. {reason}", "reason"),
    STAYS_AS_IT_IS("The cluster stays as it is, because there is no runbook {runbook}.", "runbook"),
    OFF_ALREADY("The cluster is off already, and counts as done. If it is on at its turn, its own run asks."),
    PLANNED_LATE("The cluster is checked at its turn, and its own run needs an approval."),
    LEFT_OUT("The cluster is left out. It stays as it is, whatever happens to the others."),
    NEEDS_FORM(
            "The start form of {runbook} has further fields. Leave the cluster out, and start that runbook yourself.",
            "runbook"),
    NO_CLUSTER("No clusters of the site remain."),
    NO_SITE("The runbook needs a site, but {cluster} is not one.", "cluster"),
    CLIENTS_GO_FIRST("These clients go down with an earlier tier: {clients}.", "clients");

    private final FindingTemplate template;

    SiteCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "site";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == LAYOUT_STAYS_ON;
    }
}
