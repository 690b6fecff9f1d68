package io.quiesce.runbooks.rules;

import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.StepTask;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/** Builds the violation messages of {@link SafetyRules} and {@link AnswerDestinations}. */
final class SafetySentences {

    private SafetySentences() {}

    static Violation goesOnAfterStop(String file, String task, String choice, FlowNode next) {
        return new Violation(
                file,
                task,
                Rule.ANSWERS_NOT_TOLD_APART,
                "After '%s' the run continues with %s.".formatted(choice, next.getId()),
                "Lead '%s' to an end, or to a clean-up step.".formatted(choice));
    }

    static Violation answersAlike(String file, String task, String one, String other, Set<FlowNode> next) {
        List<String> ids =
                next.stream().map(FlowNode::getId).distinct().sorted().toList();
        return new Violation(
                file,
                task,
                Rule.ANSWERS_NOT_TOLD_APART,
                "After '%s' the run does the same as after '%s': it reaches %s."
                        .formatted(one, other, String.join(", ", ids)),
                "Test the answer at a gateway after the task, and give each answer its own branch.");
    }

    static Violation followUpMissing(Diagram diagram, FlowNode task, Diagram runbook, String followUps) {
        return diagram.violation(
                Rule.STEP_WITHOUT_ITS_END,
                task,
                "A run of %s can end without '%s' after it.".formatted(runbook.id(), followUps),
                "Draw that step after it, on every path to an end.");
    }

    static Violation abortWithoutCleanUp(Diagram runbook) {
        return runbook.violation(
                Rule.STEP_WITHOUT_ITS_END,
                runbook.process(),
                "An abort ends the run without 'Clean up', so commands keep running on the nodes.",
                "Draw Clean up into the event sub-process that waits for the abort.");
    }

    static Violation tooManyPaths(Diagram runbook) {
        return runbook.violation(
                Rule.TOO_MANY_PATHS,
                runbook.process(),
                "Following its paths exceeds the limit of %s units of work, so the order of its steps was not checked to the end."
                        .formatted(LimitRules.number(WorkBudget.MAX_UNITS)),
                "Deploy it without other runbooks, let its gateways read fewer variables, or split it.");
    }

    static Violation allAtOnce(Diagram diagram, FlowNode node) {
        return diagram.violation(
                Rule.STEP_TOO_EARLY,
                node,
                "It runs on all nodes in parallel, but must run on one at a time.",
                "Choose a sequential multi-instance.");
    }

    static Violation notApproved(Diagram diagram, FlowNode task) {
        return diagram.violation(
                Rule.PLAN_NOT_APPROVED,
                task,
                "A run can reach it without a plan that a person has approved.",
                "Put Run pre-flight checks and Approve plan before it, and let only 'approve' lead to it.");
    }

    static Violation notConfirmed(Diagram diagram, FlowNode task, String choice) {
        return diagram.violation(
                Rule.FORCE_NOT_CONFIRMED,
                task,
                "A run can reach it although nobody has chosen '%s' and had it confirmed by a second person."
                        .formatted(choice),
                "Let a choice of the property 'forceful' lead to Confirm force, and only 'confirm' to this step.");
    }

    static Violation gateUncaught(StepTask gate) {
        return gate.violation(
                Rule.UNCAUGHT_ERROR,
                "Here the check is a gate and may raise the error 'StepFailed', which nothing around it catches.",
                "Call the phase 'Check, ask if it fails' instead, or draw the check before the approval of a plan.");
    }

    static Violation gatePassedAlone(StepTask gate) {
        return gate.violation(
                Rule.FORCE_NOT_CONFIRMED,
                "After this gate has failed, a run can reach a change without a second person's confirmation.",
                "Call the phase 'Check, ask if it fails' instead. It leads 'retry' back to the check, and 'skip' to Confirm force. After 'abandon', only clean up.");
    }

    static Violation approvalBeforePreflight(Diagram diagram, FlowNode task) {
        return diagram.violation(
                Rule.PLAN_NOT_APPROVED,
                task,
                "A run can reach it before the pre-flight checks have made a plan.",
                "Put Run pre-flight checks before it on every path.");
    }

    static Violation doneUnseen(Diagram diagram, EndEvent end, StepDescription step) {
        return diagram.violation(
                Rule.DONE_UNSEEN,
                end,
                "A run can reach this end although '%s' has last set '%s' to false."
                        .formatted(step.name(), step.order().doneWhen().orElseThrow()),
                "Lead here only where '%s' is true, or give the end another outcome."
                        .formatted(step.order().doneWhen().orElseThrow()));
    }

    static Violation nothingToConfirm(Diagram diagram, FlowNode task) {
        return diagram.violation(
                Rule.ENDLESS_WAIT,
                task,
                "A run can reach it although nobody has asked for force. Then nobody may answer it.",
                "Let only a choice of the property 'forceful' lead to it.");
    }

    static Violation standstill(Diagram diagram, FlowNode gateway) {
        return diagram.violation(
                Rule.ENDLESS_WAIT,
                gateway,
                "It waits for all its incoming flows, but a run can arrive on only one of them.",
                "Merge the flows in an exclusive gateway before it.");
    }

    static Violation outOfOrder(Diagram diagram, FlowNode task, OrderedChoice choice, OrderedChoice earlier) {
        return diagram.violation(
                Rule.STEP_TOO_EARLY,
                task,
                "A run can reach it for '%s' before it was done for '%s'.".formatted(choice.one(), earlier.one()),
                "Take them one after the other, in the order %s.".formatted(String.join(", ", choice.all())));
    }
}
