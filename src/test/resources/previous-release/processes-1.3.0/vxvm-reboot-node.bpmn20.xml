<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_vxvm-reboot-node" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="vxvm-reboot-node" name="Veritas: reboot one node" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D">
    <bpmn:documentation>Takes one node out of the cluster cleanly, closes its GAB ports, patches it if asked, and reboots it. Then the node rejoins and gets back its mounts, service groups and applications.</bpmn:documentation>
    <bpmn:extensionElements>
      <camunda:properties>
        <camunda:property name="stack" value="vxvm" />
        <camunda:property name="needsNode" value="on" />
        <camunda:property name="nodeAction" value="Reboot {{node}}" />
      </camunda:properties>
    </bpmn:extensionElements>
    <bpmn:startEvent id="Start_RebootRequested" name="Reboot requested" camunda:formRef="vxvm-reboot-node-start" camunda:formRefBinding="deployment">
      <bpmn:outgoing>Flow_RebootRequested_TakeLease</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:serviceTask id="Task_TakeLease" name="Lock cluster" camunda:modelerTemplate="io.quiesce.steps.takeLease" camunda:modelerTemplateVersion="3" camunda:delegateExpression="${takeLease}">
      <bpmn:documentation>Validates the start form and takes the cluster lock. Refuses the start if another run holds the lock.</bpmn:documentation>
      <bpmn:incoming>Flow_RebootRequested_TakeLease</bpmn:incoming>
      <bpmn:outgoing>Flow_TakeLease_PrepareLeave</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:subProcess id="SubProcess_PrepareLeave" name="Prepare leave">
      <bpmn:incoming>Flow_TakeLease_PrepareLeave</bpmn:incoming>
      <bpmn:outgoing>Flow_PrepareLeave_ReadyToLeave</bpmn:outgoing>
      <bpmn:startEvent id="Start_Preparation" name="Cluster locked">
        <bpmn:outgoing>Flow_Preparation_SurveyMemberForReboot</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_SurveyMemberForReboot" name="Run pre-flight checks" camunda:modelerTemplate="io.quiesce.steps.surveyMemberForReboot" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${surveyMemberForReboot}">
        <bpmn:documentation>Checks the node and every member without changing anything, and makes the plan.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="stage" value="Check" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Preparation_SurveyMemberForReboot</bpmn:incoming>
        <bpmn:outgoing>Flow_SurveyMemberForReboot_PlanAgainJoin</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_PlanAgainJoin">
        <bpmn:incoming>Flow_SurveyMemberForReboot_PlanAgainJoin</bpmn:incoming>
        <bpmn:incoming>Flow_PlanHasChanged_PlanAgainJoin</bpmn:incoming>
        <bpmn:outgoing>Flow_PlanAgainJoin_ApprovePlan</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:userTask id="Task_ApprovePlan" name="Approve plan" camunda:modelerTemplate="io.quiesce.questions.approvePlan" camunda:modelerTemplateVersion="2" camunda:formRef="approve-plan" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
        <bpmn:documentation>A person reads the plan and its findings, and says yes or no.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="decision" />
            <camunda:inputParameter name="comment" />
            <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
            <camunda:outputParameter name="planDecision">${decision}</camunda:outputParameter>
          </camunda:inputOutput>
          <camunda:properties>
            <camunda:property name="questionType" value="approve-plan" />
            <camunda:property name="choices" value="approve,reject" />
            <camunda:property name="commentFor" value="reject" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PlanAgainJoin_ApprovePlan</bpmn:incoming>
        <bpmn:outgoing>Flow_ApprovePlan_PlanApproved</bpmn:outgoing>
      </bpmn:userTask>
      <bpmn:exclusiveGateway id="Gateway_PlanApproved" name="Plan approved?" default="Flow_PlanApproved_PlanNotApproved">
        <bpmn:incoming>Flow_ApprovePlan_PlanApproved</bpmn:incoming>
        <bpmn:outgoing>Flow_PlanApproved_PlanNotApproved</bpmn:outgoing>
        <bpmn:outgoing>Flow_PlanApproved_RenewOldPlan</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:serviceTask id="Task_RenewOldPlan" name="Recheck plan if old" camunda:modelerTemplate="io.quiesce.steps.renewOldPlan" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${renewOldPlan}">
        <bpmn:documentation>Repeats the pre-flight checks if the plan was old when it was approved. A fresh plan passes at once.</bpmn:documentation>
        <bpmn:incoming>Flow_PlanApproved_RenewOldPlan</bpmn:incoming>
        <bpmn:outgoing>Flow_RenewOldPlan_BeforeHook</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:boundaryEvent id="Boundary_PlanHasChanged" name="Plan has changed" attachedToRef="Task_RenewOldPlan">
        <bpmn:outgoing>Flow_PlanHasChanged_PlanAgainJoin</bpmn:outgoing>
        <bpmn:errorEventDefinition id="Boundary_PlanHasChanged_Definition" errorRef="Error_StepFailed" />
      </bpmn:boundaryEvent>
      <bpmn:endEvent id="End_ReadyToLeave" name="Ready to leave">
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="sets" value="preparationOutcome=ready" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PrepareNode_ReadyToLeave</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:endEvent id="End_PlanNotApproved" name="Plan not approved">
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="sets" value="preparationOutcome=rejected" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PlanApproved_PlanNotApproved</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:callActivity id="Call_BeforeHook" name="Run hook reboot.before" camunda:modelerTemplate="io.quiesce.phases.run-command" camunda:modelerTemplateVersion="5" camunda:asyncBefore="true" calledElement="run-command" camunda:calledElementBinding="deployment">
        <bpmn:documentation>Does nothing if the inventory has no such hook for the node.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="node" target="nodes" />
          <camunda:in sourceExpression="all" target="atOnce" />
          <camunda:in sourceExpression="inventory:before" target="command" />
          <camunda:in sourceExpression="yes" target="acts" />
          <camunda:in sourceExpression="PT10M" target="within" />
          <camunda:in sourceExpression="0" target="exitCodes" />
          <camunda:in sourceExpression="ask" target="onFailure" />
          <camunda:in sourceExpression="" target="before" />
          <camunda:in sourceExpression="" target="after" />
          <camunda:in sourceExpression="" target="askOn" />
          <camunda:in sourceExpression="text" target="answer" />
          <camunda:out source="outcome" target="beforeHookOutcome" />
          <camunda:out source="keptAnswer" target="" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="leaves" value="reboot.after has not run" />
            <camunda:property name="clears" value="" />
            <camunda:property name="disrupts" value="node" />
            <camunda:property name="repeatAfterPatch" value="" />
            <camunda:property name="repairedBy" value="vxvm-rejoin" />
            <camunda:property name="onlyWhereOpen" value="" />
            <camunda:property name="lastByCheck" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_RenewOldPlan_BeforeHook</bpmn:incoming>
        <bpmn:outgoing>Flow_BeforeHook_PrepareNode</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_PrepareNode" name="Prepare node for the leave" camunda:modelerTemplate="io.quiesce.phases.prepare-leave" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="prepare-leave" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="prepareOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="Drain" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_BeforeHook_PrepareNode</bpmn:incoming>
        <bpmn:outgoing>Flow_PrepareNode_ReadyToLeave</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:subProcess id="EventSubProcess_Abort" name="Abort" triggeredByEvent="true">
        <bpmn:startEvent id="Start_AbortRequested" name="Abort requested">
          <bpmn:outgoing>Flow_AbortRequested_CleanUpAfterAbort</bpmn:outgoing>
          <bpmn:messageEventDefinition id="Start_AbortRequested_Definition" messageRef="Message_Abort" />
        </bpmn:startEvent>
        <bpmn:serviceTask id="Task_CleanUpAfterAbort" name="Clean up" camunda:modelerTemplate="io.quiesce.steps.cleanUpRun" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${cleanUpRun}">
          <bpmn:documentation>Stops remote work and removes what the run created on the nodes.</bpmn:documentation>
          <bpmn:incoming>Flow_AbortRequested_CleanUpAfterAbort</bpmn:incoming>
          <bpmn:outgoing>Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:serviceTask id="Task_ReportNodeStatesAfterAbort" name="Record state of nodes" camunda:modelerTemplate="io.quiesce.steps.reportNodeStates" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${reportNodeStates}">
          <bpmn:documentation>Says of each node what state it is in now.</bpmn:documentation>
          <bpmn:incoming>Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort</bpmn:incoming>
          <bpmn:outgoing>Flow_ReportNodeStatesAfterAbort_PreparationAborted</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:endEvent id="End_PreparationAborted" name="Preparation aborted">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="preparationOutcome=aborted" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_ReportNodeStatesAfterAbort_PreparationAborted</bpmn:incoming>
        </bpmn:endEvent>
        <bpmn:sequenceFlow id="Flow_AbortRequested_CleanUpAfterAbort" sourceRef="Start_AbortRequested" targetRef="Task_CleanUpAfterAbort" />
        <bpmn:sequenceFlow id="Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort" sourceRef="Task_CleanUpAfterAbort" targetRef="Task_ReportNodeStatesAfterAbort" />
        <bpmn:sequenceFlow id="Flow_ReportNodeStatesAfterAbort_PreparationAborted" sourceRef="Task_ReportNodeStatesAfterAbort" targetRef="End_PreparationAborted" />
      </bpmn:subProcess>
      <bpmn:sequenceFlow id="Flow_Preparation_SurveyMemberForReboot" sourceRef="Start_Preparation" targetRef="Task_SurveyMemberForReboot" />
      <bpmn:sequenceFlow id="Flow_SurveyMemberForReboot_PlanAgainJoin" sourceRef="Task_SurveyMemberForReboot" targetRef="Gateway_PlanAgainJoin" />
      <bpmn:sequenceFlow id="Flow_PlanAgainJoin_ApprovePlan" sourceRef="Gateway_PlanAgainJoin" targetRef="Task_ApprovePlan" />
      <bpmn:sequenceFlow id="Flow_RenewOldPlan_BeforeHook" sourceRef="Task_RenewOldPlan" targetRef="Call_BeforeHook" />
      <bpmn:sequenceFlow id="Flow_BeforeHook_PrepareNode" sourceRef="Call_BeforeHook" targetRef="Call_PrepareNode" />
      <bpmn:sequenceFlow id="Flow_PlanHasChanged_PlanAgainJoin" sourceRef="Boundary_PlanHasChanged" targetRef="Gateway_PlanAgainJoin" />
      <bpmn:sequenceFlow id="Flow_ApprovePlan_PlanApproved" sourceRef="Task_ApprovePlan" targetRef="Gateway_PlanApproved" />
      <bpmn:sequenceFlow id="Flow_PlanApproved_PlanNotApproved" name="no" sourceRef="Gateway_PlanApproved" targetRef="End_PlanNotApproved" />
      <bpmn:sequenceFlow id="Flow_PlanApproved_RenewOldPlan" name="yes" sourceRef="Gateway_PlanApproved" targetRef="Task_RenewOldPlan">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${planDecision == 'approve'}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_PrepareNode_ReadyToLeave" sourceRef="Call_PrepareNode" targetRef="End_ReadyToLeave" />
    </bpmn:subProcess>
    <bpmn:boundaryEvent id="Boundary_PreparationAbandoned" name="Abandoned" attachedToRef="SubProcess_PrepareLeave">
      <bpmn:outgoing>Flow_PreparationAbandoned_CleanUpPreparation</bpmn:outgoing>
      <bpmn:escalationEventDefinition id="Boundary_PreparationAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:boundaryEvent>
    <bpmn:exclusiveGateway id="Gateway_ReadyToLeave" name="How did it end?">
      <bpmn:incoming>Flow_PrepareLeave_ReadyToLeave</bpmn:incoming>
      <bpmn:outgoing>Flow_ReadyToLeave_LeaveCluster</bpmn:outgoing>
      <bpmn:outgoing>Flow_ReadyToLeave_PlanWasRejected</bpmn:outgoing>
      <bpmn:outgoing>Flow_ReadyToLeave_LeaveWasAborted</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:callActivity id="Call_LeaveCluster" name="Leave cluster" camunda:modelerTemplate="io.quiesce.phases.leave-cluster" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="leave-cluster" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:in sourceExpression="${false}" target="leftCleanly" />
        <camunda:out source="outcome" target="leaveOutcome" />
        <camunda:out source="leftCleanly" target="leftCleanly" />
        <camunda:properties>
          <camunda:property name="stage" value="Leave" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReadyToLeave_LeaveCluster</bpmn:incoming>
      <bpmn:outgoing>Flow_LeaveCluster_LeftCleanly</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:boundaryEvent id="Boundary_LeaveAbandoned" name="Abandoned" attachedToRef="Call_LeaveCluster">
      <bpmn:outgoing>Flow_LeaveAbandoned_PutBackJoin</bpmn:outgoing>
      <bpmn:escalationEventDefinition id="Boundary_LeaveAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:boundaryEvent>
    <bpmn:exclusiveGateway id="Gateway_LeftCleanly" name="Left cleanly?" default="Flow_LeftCleanly_WatchRecovery">
      <bpmn:incoming>Flow_LeaveCluster_LeftCleanly</bpmn:incoming>
      <bpmn:outgoing>Flow_LeftCleanly_Work</bpmn:outgoing>
      <bpmn:outgoing>Flow_LeftCleanly_WatchRecovery</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:callActivity id="Call_WatchRecovery" name="Watch recovery" camunda:modelerTemplate="io.quiesce.phases.watch-recovery" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="watch-recovery" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:in source="drainLimit" target="drainLimit" />
        <camunda:out source="outcome" target="recoveryOutcome" />
        <camunda:properties>
          <camunda:property name="stage" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_LeftCleanly_WatchRecovery</bpmn:incoming>
      <bpmn:outgoing>Flow_WatchRecovery_NodeHasLeftNotCleanly</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:endEvent id="End_NodeHasLeftNotCleanly" name="Unclean leave, no reboot">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
          <camunda:property name="next" value="vxvm-assess-recovery" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_WatchRecovery_NodeHasLeftNotCleanly</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:serviceTask id="Task_CleanUpPreparation" name="Clean up" camunda:modelerTemplate="io.quiesce.steps.cleanUpRun" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${cleanUpRun}">
      <bpmn:documentation>Stops a command that still runs, or it could take effect after everything has been put back.</bpmn:documentation>
      <bpmn:incoming>Flow_PreparationAbandoned_CleanUpPreparation</bpmn:incoming>
      <bpmn:outgoing>Flow_CleanUpPreparation_PutBackJoin</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:exclusiveGateway id="Gateway_PutBackJoin">
      <bpmn:incoming>Flow_CleanUpPreparation_PutBackJoin</bpmn:incoming>
      <bpmn:incoming>Flow_LeaveAbandoned_PutBackJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_PutBackJoin_ListWhatWasTaken</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:serviceTask id="Task_ListWhatWasTaken" name="List changes so far" camunda:modelerTemplate="io.quiesce.steps.listWhatWasTaken" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${listWhatWasTaken}">
      <bpmn:documentation>Lists, from the record of the run, the services that were stopped or moved so far.</bpmn:documentation>
      <bpmn:incoming>Flow_PutBackJoin_ListWhatWasTaken</bpmn:incoming>
      <bpmn:outgoing>Flow_ListWhatWasTaken_DecidePutBack</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:userTask id="Task_DecidePutBack" name="Decide on putting back" camunda:modelerTemplate="io.quiesce.questions.decideOnPuttingBack" camunda:modelerTemplateVersion="1" camunda:formRef="decide-put-back" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
      <bpmn:documentation>The node stays a member. An operator decides whether to restore its services.</bpmn:documentation>
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="decision" />
          <camunda:inputParameter name="comment" />
          <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
          <camunda:outputParameter name="putBackDecision">${decision}</camunda:outputParameter>
        </camunda:inputOutput>
        <camunda:properties>
          <camunda:property name="questionType" value="custom" />
          <camunda:property name="choices" value="put-back,leave-as-is" />
          <camunda:property name="commentFor" value="leave-as-is" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ListWhatWasTaken_DecidePutBack</bpmn:incoming>
      <bpmn:outgoing>Flow_DecidePutBack_PutBack</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:exclusiveGateway id="Gateway_PutBack" name="Put back?" default="Flow_PutBack_LeftAsIsJoin">
      <bpmn:incoming>Flow_DecidePutBack_PutBack</bpmn:incoming>
      <bpmn:outgoing>Flow_PutBack_PutGroupsBack</bpmn:outgoing>
      <bpmn:outgoing>Flow_PutBack_LeftAsIsJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:callActivity id="Call_PutGroupsBack" name="Put groups back" camunda:modelerTemplate="io.quiesce.phases.put-groups-back" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="put-groups-back" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:out source="outcome" target="putBackOutcome" />
        <camunda:properties>
          <camunda:property name="stage" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_PutBack_PutGroupsBack</bpmn:incoming>
      <bpmn:outgoing>Flow_PutGroupsBack_LeftAsIsJoin</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:exclusiveGateway id="Gateway_LeftAsIsJoin">
      <bpmn:incoming>Flow_PutBack_LeftAsIsJoin</bpmn:incoming>
      <bpmn:incoming>Flow_PutGroupsBack_LeftAsIsJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_LeftAsIsJoin_LeaveWasAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_LeaveWasAbandoned" name="Leave was abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_LeftAsIsJoin_LeaveWasAbandoned</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_PlanWasRejected" name="Plan was rejected">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReadyToLeave_PlanWasRejected</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_LeaveWasAborted" name="Leave was aborted">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReadyToLeave_LeaveWasAborted</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:subProcess id="SubProcess_Work" name="Reboot and rejoin">
      <bpmn:incoming>Flow_LeftCleanly_Work</bpmn:incoming>
      <bpmn:outgoing>Flow_Work_CheckForSkips</bpmn:outgoing>
      <bpmn:startEvent id="Start_NodeHasLeft" name="Node has left">
        <bpmn:outgoing>Flow_NodeHasLeft_CloseGabPorts</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:callActivity id="Call_CloseGabPorts" name="Close GAB ports" camunda:modelerTemplate="io.quiesce.phases.close-gab-ports" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="close-gab-ports" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="gabOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_NodeHasLeft_CloseGabPorts</bpmn:incoming>
        <bpmn:outgoing>Flow_CloseGabPorts_Reboot</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_Reboot" name="Patch and reboot node" camunda:modelerTemplate="io.quiesce.phases.reboot-nodes" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="reboot-nodes" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="node" target="nodes" />
          <camunda:out source="outcome" target="rebootOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_CloseGabPorts_Reboot</bpmn:incoming>
        <bpmn:outgoing>Flow_Reboot_JoinCluster</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_JoinCluster" name="Join cluster" camunda:modelerTemplate="io.quiesce.phases.join-cluster" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="join-cluster" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="joinOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="Join" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Reboot_JoinCluster</bpmn:incoming>
        <bpmn:outgoing>Flow_JoinCluster_RestoreNode</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_RestoreNode" name="Put groups back" camunda:modelerTemplate="io.quiesce.phases.put-groups-back" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="put-groups-back" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="putBackOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="Groups" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_JoinCluster_RestoreNode</bpmn:incoming>
        <bpmn:outgoing>Flow_RestoreNode_WaitForResync</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_WaitForResync" name="Wait until nothing resyncs" camunda:modelerTemplate="io.quiesce.phases.watch-recovery" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="watch-recovery" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="recoveryOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_RestoreNode_WaitForResync</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitForResync_AfterHook</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_AfterHook" name="Run hook reboot.after" camunda:modelerTemplate="io.quiesce.phases.run-command" camunda:modelerTemplateVersion="5" camunda:asyncBefore="true" calledElement="run-command" camunda:calledElementBinding="deployment">
        <bpmn:documentation>Does nothing if the inventory has no such hook for the node.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="node" target="nodes" />
          <camunda:in sourceExpression="all" target="atOnce" />
          <camunda:in sourceExpression="inventory:after" target="command" />
          <camunda:in sourceExpression="yes" target="acts" />
          <camunda:in sourceExpression="PT10M" target="within" />
          <camunda:in sourceExpression="0" target="exitCodes" />
          <camunda:in sourceExpression="ask" target="onFailure" />
          <camunda:in sourceExpression="" target="before" />
          <camunda:in sourceExpression="" target="after" />
          <camunda:in sourceExpression="" target="askOn" />
          <camunda:in sourceExpression="text" target="answer" />
          <camunda:out source="outcome" target="afterHookOutcome" />
          <camunda:out source="keptAnswer" target="" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="leaves" value="" />
            <camunda:property name="clears" value="reboot.after has not run" />
            <camunda:property name="disrupts" value="" />
            <camunda:property name="repeatAfterPatch" value="" />
            <camunda:property name="repairedBy" value="" />
            <camunda:property name="onlyWhereOpen" value="" />
            <camunda:property name="lastByCheck" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_WaitForResync_AfterHook</bpmn:incoming>
        <bpmn:outgoing>Flow_AfterHook_AllPhasesAreOver</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:endEvent id="End_AllPhasesAreOver" name="All phases are over">
        <bpmn:incoming>Flow_AfterHook_AllPhasesAreOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_NodeHasLeft_CloseGabPorts" sourceRef="Start_NodeHasLeft" targetRef="Call_CloseGabPorts" />
      <bpmn:sequenceFlow id="Flow_CloseGabPorts_Reboot" sourceRef="Call_CloseGabPorts" targetRef="Call_Reboot" />
      <bpmn:sequenceFlow id="Flow_Reboot_JoinCluster" sourceRef="Call_Reboot" targetRef="Call_JoinCluster" />
      <bpmn:sequenceFlow id="Flow_JoinCluster_RestoreNode" sourceRef="Call_JoinCluster" targetRef="Call_RestoreNode" />
      <bpmn:sequenceFlow id="Flow_RestoreNode_WaitForResync" sourceRef="Call_RestoreNode" targetRef="Call_WaitForResync" />
      <bpmn:sequenceFlow id="Flow_WaitForResync_AfterHook" sourceRef="Call_WaitForResync" targetRef="Call_AfterHook" />
      <bpmn:sequenceFlow id="Flow_AfterHook_AllPhasesAreOver" sourceRef="Call_AfterHook" targetRef="End_AllPhasesAreOver" />
    </bpmn:subProcess>
    <bpmn:serviceTask id="Task_CheckForSkips" name="Check for skipped steps" camunda:modelerTemplate="io.quiesce.steps.checkForSkips" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${checkForSkips}">
      <bpmn:documentation>A series must not go on after a skipped step.</bpmn:documentation>
      <bpmn:incoming>Flow_Work_CheckForSkips</bpmn:incoming>
      <bpmn:outgoing>Flow_CheckForSkips_AnySkipped</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:exclusiveGateway id="Gateway_AnySkipped" name="Anything skipped?" default="Flow_AnySkipped_NodeIsBack">
      <bpmn:incoming>Flow_CheckForSkips_AnySkipped</bpmn:incoming>
      <bpmn:outgoing>Flow_AnySkipped_NodeIsBack</bpmn:outgoing>
      <bpmn:outgoing>Flow_AnySkipped_StepsWereSkipped</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_NodeIsBack" name="Node is back">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="good" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AnySkipped_NodeIsBack</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_StepsWereSkipped" name="Steps were skipped">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AnySkipped_StepsWereSkipped</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_Abandoned" name="Abandoned" attachedToRef="SubProcess_Work">
      <bpmn:outgoing>Flow_Abandoned_CleanUpAfterAbandon</bpmn:outgoing>
      <bpmn:escalationEventDefinition id="Boundary_Abandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:boundaryEvent>
    <bpmn:serviceTask id="Task_CleanUpAfterAbandon" name="Clean up" camunda:modelerTemplate="io.quiesce.steps.cleanUpRun" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${cleanUpRun}">
      <bpmn:documentation>Removes what the run created on the nodes: job directories.</bpmn:documentation>
      <bpmn:incoming>Flow_Abandoned_CleanUpAfterAbandon</bpmn:incoming>
      <bpmn:outgoing>Flow_CleanUpAfterAbandon_ReportNodeStates</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:serviceTask id="Task_ReportNodeStates" name="Record state of nodes" camunda:modelerTemplate="io.quiesce.steps.reportNodeStates" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${reportNodeStates}">
      <bpmn:documentation>Says of each node what state it is in now.</bpmn:documentation>
      <bpmn:incoming>Flow_CleanUpAfterAbandon_ReportNodeStates</bpmn:incoming>
      <bpmn:outgoing>Flow_ReportNodeStates_RebootAbandoned</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:endEvent id="End_RebootAbandoned" name="Reboot was abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
          <camunda:property name="next" value="vxvm-rejoin" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReportNodeStates_RebootAbandoned</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_CheckForSkips_AnySkipped" sourceRef="Task_CheckForSkips" targetRef="Gateway_AnySkipped" />
    <bpmn:sequenceFlow id="Flow_Work_CheckForSkips" sourceRef="SubProcess_Work" targetRef="Task_CheckForSkips" />
    <bpmn:sequenceFlow id="Flow_AnySkipped_NodeIsBack" name="no" sourceRef="Gateway_AnySkipped" targetRef="End_NodeIsBack" />
    <bpmn:sequenceFlow id="Flow_AnySkipped_StepsWereSkipped" name="yes" sourceRef="Gateway_AnySkipped" targetRef="End_StepsWereSkipped">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${stepsSkipped}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_CleanUpAfterAbandon_ReportNodeStates" sourceRef="Task_CleanUpAfterAbandon" targetRef="Task_ReportNodeStates" />
    <bpmn:sequenceFlow id="Flow_ReportNodeStates_RebootAbandoned" sourceRef="Task_ReportNodeStates" targetRef="End_RebootAbandoned" />
    <bpmn:sequenceFlow id="Flow_Abandoned_CleanUpAfterAbandon" sourceRef="Boundary_Abandoned" targetRef="Task_CleanUpAfterAbandon" />
    <bpmn:sequenceFlow id="Flow_RebootRequested_TakeLease" sourceRef="Start_RebootRequested" targetRef="Task_TakeLease" />
    <bpmn:sequenceFlow id="Flow_TakeLease_PrepareLeave" sourceRef="Task_TakeLease" targetRef="SubProcess_PrepareLeave" />
    <bpmn:sequenceFlow id="Flow_PrepareLeave_ReadyToLeave" sourceRef="SubProcess_PrepareLeave" targetRef="Gateway_ReadyToLeave" />
    <bpmn:sequenceFlow id="Flow_LeftCleanly_Work" name="yes" sourceRef="Gateway_LeftCleanly" targetRef="SubProcess_Work">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${leftCleanly}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_WatchRecovery_NodeHasLeftNotCleanly" sourceRef="Call_WatchRecovery" targetRef="End_NodeHasLeftNotCleanly" />
    <bpmn:sequenceFlow id="Flow_PutBackJoin_ListWhatWasTaken" sourceRef="Gateway_PutBackJoin" targetRef="Task_ListWhatWasTaken" />
    <bpmn:sequenceFlow id="Flow_ListWhatWasTaken_DecidePutBack" sourceRef="Task_ListWhatWasTaken" targetRef="Task_DecidePutBack" />
    <bpmn:sequenceFlow id="Flow_DecidePutBack_PutBack" sourceRef="Task_DecidePutBack" targetRef="Gateway_PutBack" />
    <bpmn:sequenceFlow id="Flow_PutBack_PutGroupsBack" name="yes" sourceRef="Gateway_PutBack" targetRef="Call_PutGroupsBack">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${putBackDecision == 'put-back'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_PutBack_LeftAsIsJoin" name="no" sourceRef="Gateway_PutBack" targetRef="Gateway_LeftAsIsJoin" />
    <bpmn:sequenceFlow id="Flow_PutGroupsBack_LeftAsIsJoin" sourceRef="Call_PutGroupsBack" targetRef="Gateway_LeftAsIsJoin" />
    <bpmn:sequenceFlow id="Flow_LeftAsIsJoin_LeaveWasAbandoned" sourceRef="Gateway_LeftAsIsJoin" targetRef="End_LeaveWasAbandoned" />
    <bpmn:sequenceFlow id="Flow_ReadyToLeave_LeaveCluster" name="ready" sourceRef="Gateway_ReadyToLeave" targetRef="Call_LeaveCluster">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${preparationOutcome == 'ready'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_ReadyToLeave_PlanWasRejected" name="rejected" sourceRef="Gateway_ReadyToLeave" targetRef="End_PlanWasRejected">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${preparationOutcome == 'rejected'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_ReadyToLeave_LeaveWasAborted" name="aborted" sourceRef="Gateway_ReadyToLeave" targetRef="End_LeaveWasAborted">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${preparationOutcome == 'aborted'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_LeaveCluster_LeftCleanly" sourceRef="Call_LeaveCluster" targetRef="Gateway_LeftCleanly" />
    <bpmn:sequenceFlow id="Flow_LeftCleanly_WatchRecovery" name="no" sourceRef="Gateway_LeftCleanly" targetRef="Call_WatchRecovery" />
    <bpmn:sequenceFlow id="Flow_PreparationAbandoned_CleanUpPreparation" sourceRef="Boundary_PreparationAbandoned" targetRef="Task_CleanUpPreparation" />
    <bpmn:sequenceFlow id="Flow_CleanUpPreparation_PutBackJoin" sourceRef="Task_CleanUpPreparation" targetRef="Gateway_PutBackJoin" />
    <bpmn:sequenceFlow id="Flow_LeaveAbandoned_PutBackJoin" sourceRef="Boundary_LeaveAbandoned" targetRef="Gateway_PutBackJoin" />
    <bpmn:textAnnotation id="Annotation_PointOfNoReturn">
      <bpmn:text>Point of no return: from here on the run cannot be aborted.</bpmn:text>
    </bpmn:textAnnotation>
    <bpmn:association id="Association_PointOfNoReturn" associationDirection="None" sourceRef="Call_LeaveCluster" targetRef="Annotation_PointOfNoReturn" />
  </bpmn:process>
  <bpmn:message id="Message_Abort" name="Abort" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
</bpmn:definitions>
