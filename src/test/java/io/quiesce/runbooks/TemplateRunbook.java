package io.quiesce.runbooks;

import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.steps.templates.ChosenTemplate;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** A runbook whose tasks and calls are element templates and nothing else, with all that is deployed with it. */
public final class TemplateRunbook {

    private TemplateRunbook() {}

    public static Map<String, String> files(String id) {
        return WholeRunbook.of(id, Bpmn.convertToString(diagram(id)));
    }

    private static BpmnModelInstance diagram(String id) {
        BpmnModelInstance diagram = flow(id);
        choose(diagram, "Task_TakeLease", "takeLease");
        choose(diagram, "Task_Survey", "surveyHosts");
        choose(diagram, "Task_ApprovePlan", "approvePlan");
        choose(diagram, "Task_TellUsers", "notifyPeople", "Text", "{{cluster}} goes off soon");
        choose(diagram, "Task_AskForUsers", "askPerson", "Question", "Have all users of ${cluster} logged out?");
        String count = "who | wc -l";
        choose(
                diagram,
                "Task_Count",
                "runCommand",
                "Nodes",
                "all",
                "Command",
                count,
                "Does it change something?",
                "no",
                "Keep the answer as",
                "users");
        choose(diagram, "Task_ResolveCount", "resolveFailure");
        choose(diagram, "Task_DecideOnUsers", "decideOnLongWait", "Risk", "Users lose what they type.");
        choose(diagram, "Task_ConfirmForce", "confirmForce");
        choose(diagram, "Call_Wait", "wait-until", "Nodes", "all", "Command", "test ! -e /run/busy");
        choose(
                diagram,
                "Call_Stop",
                "run-command",
                "Nodes",
                "all",
                "Command",
                "systemctl stop cron",
                "Does it change something?",
                "yes");
        choose(diagram, "Call_ShutDown", "shut-down-hosts", "Nodes", "all");
        choose(diagram, "Call_SwitchOn", "switch-on-hosts", "Nodes", "all", "Keep the outcome as", "onOutcome");
        choose(diagram, "Task_CleanUp", "cleanUpRun");
        return diagram;
    }

    /** @param fields label, value, label, value */
    private static void choose(BpmnModelInstance diagram, String element, String template, String... fields) {
        Map<String, String> typed = new TreeMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            typed.put(fields[i], fields[i + 1]);
        }
        ChosenTemplate.choose(template, diagram.getModelElementById(element), typed);
    }

    private static BpmnModelInstance flow(String id) {
        return Bpmn.createExecutableProcess(id)
                .name("Built of templates")
                .camundaHistoryTimeToLiveString("P180D")
                .startEvent("Start_Requested")
                .camundaFormRef("ceph-shutdown-start")
                .camundaFormRefBinding("deployment")
                .serviceTask("Task_TakeLease")
                .serviceTask("Task_Survey")
                .userTask("Task_ApprovePlan")
                .exclusiveGateway("Gateway_Approved")
                .condition("no", "${planDecision == 'reject'}")
                .endEvent("End_Rejected")
                .moveToNode("Gateway_Approved")
                .condition("yes", "${planDecision == 'approve'}")
                .serviceTask("Task_TellUsers")
                .exclusiveGateway("Gateway_CountAgain")
                .serviceTask("Task_Count")
                .exclusiveGateway("Gateway_NobodyLeft")
                .condition("yes", "${users == '0'}")
                .exclusiveGateway("Gateway_GoOn")
                .subProcess("SubProcess_Work")
                .embeddedSubProcess()
                .startEvent("Start_Work")
                .callActivity("Call_Wait")
                .callActivity("Call_Stop")
                .callActivity("Call_ShutDown")
                .callActivity("Call_SwitchOn")
                .endEvent("End_Work")
                .subProcessDone()
                .endEvent("End_Done")
                .moveToActivity("SubProcess_Work")
                .boundaryEvent("Boundary_Abandoned")
                .escalation("Abandoned")
                .exclusiveGateway("Gateway_Abandoned")
                .serviceTask("Task_CleanUp")
                .endEvent("End_Abandoned")
                .moveToNode("Gateway_NobodyLeft")
                .condition("no", "${users != '0'}")
                .userTask("Task_AskForUsers")
                .exclusiveGateway("Gateway_LoggedOut")
                .condition("yes", "${personDecision == 'yes'}")
                .connectTo("Gateway_CountAgain")
                .moveToNode("Gateway_LoggedOut")
                .condition("no", "${personDecision == 'no'}")
                .userTask("Task_DecideOnUsers")
                .exclusiveGateway("Gateway_HowToGoOn")
                .condition("wait", "${waitDecision == 'wait'}")
                .connectTo("Gateway_CountAgain")
                .moveToNode("Gateway_HowToGoOn")
                .condition("abandon", "${waitDecision == 'abandon'}")
                .connectTo("Gateway_Abandoned")
                .moveToNode("Gateway_HowToGoOn")
                .condition("go on", "${waitDecision == 'proceed'}")
                .userTask("Task_ConfirmForce")
                .exclusiveGateway("Gateway_Confirmed")
                .condition("yes", "${forceDecision == 'confirm'}")
                .connectTo("Gateway_GoOn")
                .moveToNode("Gateway_Confirmed")
                .condition("no", "${forceDecision == 'refuse'}")
                .connectTo("Gateway_CountAgain")
                .moveToActivity("Task_Count")
                .boundaryEvent("Boundary_CountFailed")
                .error("StepFailed")
                .userTask("Task_ResolveCount")
                .exclusiveGateway("Gateway_AfterFailure")
                .condition("try again", "${failureDecision == 'retry'}")
                .connectTo("Gateway_CountAgain")
                .moveToNode("Gateway_AfterFailure")
                .condition("skip", "${failureDecision == 'skip'}")
                .connectTo("Gateway_GoOn")
                .moveToNode("Gateway_AfterFailure")
                .condition("abandon", "${failureDecision == 'abandon'}")
                .connectTo("Gateway_Abandoned")
                .done();
    }
}
