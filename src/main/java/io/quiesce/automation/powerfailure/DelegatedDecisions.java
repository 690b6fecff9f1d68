package io.quiesce.automation.powerfailure;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.questions.StandingApproval.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.stereotype.Component;

/** Carries out a person's earlier decision under that person's name and current rights. */
@Component
record DelegatedDecisions(IdentityService identity, ClusterRules rules, FormService forms) {

    private static final String OPERATOR = "operator";

    void approve(String task, Grant grant) {
        List<String> groups =
                new ArrayList<>(Respondent.named(grant.person(), identity).groups());
        groups.add(Starter.IN_ADVANCE);
        new Respondent(grant.person(), groups).impersonate(identity, () -> submit(task, "approve", grant.comment()));
    }

    /** Acts with operator rights under the login that reported a power failure, which may be a power supply's. */
    <T> T runAsOperator(String person, boolean isApprovedInAdvance, Supplier<T> action) {
        List<String> groups = List.of(OPERATOR, Starter.POWER_FAILURE, Starter.IN_ADVANCE);
        return new Respondent(person, isApprovedInAdvance ? groups : groups.subList(0, 2))
                .impersonate(identity, action);
    }

    /** Answers a task under the login that has reported the failure. */
    void answer(String task, String choice, String person, String comment) {
        runAsOperator(person, false, () -> submit(task, choice, comment));
    }

    private String submit(String task, String choice, String comment) {
        forms.submitTaskForm(task, Map.of("decision", choice, "comment", comment));
        return task;
    }

    /** Returns a refusal if the person who approved in advance may no longer answer for the cluster or site. */
    Optional<String> findMissingClusterRight(String cluster, Approval approval) {
        String person = String.valueOf(approval.approvedBy());
        return rules.find(cluster)
                .refusal(ClusterRight.ANSWER, Respondent.named(person, identity).groups())
                .map(why -> "%s %s, who approved it in advance, is not one.".formatted(why, person));
    }

    /** Returns a refusal if the person who approved in advance is no longer an approver; otherwise empty. */
    Optional<String> findMissingRole(Approval approval) {
        String person = String.valueOf(approval.approvedBy());
        return Respondent.named(person, identity).groups().contains(Approval.APPROVER)
                ? Optional.empty()
                : Optional.of("%s, who approved it in advance, is no longer an approver.".formatted(person));
    }
}
