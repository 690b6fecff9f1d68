<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_vxvm-rejoin" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="vxvm-rejoin" name="Veritas: bring a node back" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D">
    <bpmn:documentation>Puts a node back into service: joins it if it has left the cluster, and brings back its groups and file systems. The run waits while a recovery is in progress, lets the node join, and verifies that on the node and the other members. It restores what the leave recorded. Last, the run waits until the mirrors that were current before the leave are current again.</bpmn:documentation>
    <bpmn:extensionElements>
      <camunda:properties>
        <camunda:property name="nodeAction" value="Bring {{node}} back" />
      </camunda:properties>
    </bpmn:extensionElements>
    <bpmn:startEvent id="Start_RejoinRequested" name="Rejoin requested" camunda:formRef="vxvm-rejoin-start" camunda:formRefBinding="deployment">
      <bpmn:outgoing>Flow_RejoinRequested_TakeLease</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:serviceTask id="Task_TakeLease" name="Lock cluster" camunda:modelerTemplate="io.quiesce.steps.takeLease" camunda:modelerTemplateVersion="3" camunda:delegateExpression="${takeLease}">
      <bpmn:documentation>Validates the start form and takes the cluster lock. Refuses the start if another run holds the lock.</bpmn:documentation>
      <bpmn:incoming>Flow_RejoinRequested_TakeLease</bpmn:incoming>
      <bpmn:outgoing>Flow_TakeLease_SurveyBeforeRejoin</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:serviceTask id="Task_SurveyBeforeRejoin" name="Run pre-flight checks" camunda:modelerTemplate="io.quiesce.steps.surveyBeforeRejoin" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${surveyBeforeRejoin}">
      <bpmn:documentation>Checks the node and every member without changing anything, and makes the plan from the record of its leave.</bpmn:documentation>
      <bpmn:incoming>Flow_TakeLease_SurveyBeforeRejoin</bpmn:incoming>
      <bpmn:outgoing>Flow_SurveyBeforeRejoin_PlanAgainJoin</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:exclusiveGateway id="Gateway_PlanAgainJoin">
      <bpmn:incoming>Flow_SurveyBeforeRejoin_PlanAgainJoin</bpmn:incoming>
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
    <bpmn:exclusiveGateway id="Gateway_PlanApproved" name="Plan approved?" default="Flow_PlanApproved_PlanWasRejected">
      <bpmn:incoming>Flow_ApprovePlan_PlanApproved</bpmn:incoming>
      <bpmn:outgoing>Flow_PlanApproved_RenewOldPlan</bpmn:outgoing>
      <bpmn:outgoing>Flow_PlanApproved_PlanWasRejected</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:serviceTask id="Task_RenewOldPlan" name="Recheck plan if old" camunda:modelerTemplate="io.quiesce.steps.renewOldPlan" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${renewOldPlan}">
      <bpmn:documentation>Repeats the pre-flight checks if the plan was old when it was approved. A fresh plan passes at once.</bpmn:documentation>
      <bpmn:incoming>Flow_PlanApproved_RenewOldPlan</bpmn:incoming>
      <bpmn:outgoing>Flow_RenewOldPlan_JoinCluster</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:boundaryEvent id="Boundary_PlanHasChanged" name="Plan has changed" attachedToRef="Task_RenewOldPlan">
      <bpmn:outgoing>Flow_PlanHasChanged_PlanAgainJoin</bpmn:outgoing>
      <bpmn:errorEventDefinition id="Boundary_PlanHasChanged_Definition" errorRef="Error_StepFailed" />
    </bpmn:boundaryEvent>
    <bpmn:callActivity id="Call_JoinCluster" name="Join cluster" camunda:modelerTemplate="io.quiesce.phases.join-cluster" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="join-cluster" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:in source="drainLimit" target="drainLimit" />
        <camunda:out source="outcome" target="joinOutcome" />
        <camunda:properties>
          <camunda:property name="stage" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_RenewOldPlan_JoinCluster</bpmn:incoming>
      <bpmn:outgoing>Flow_JoinCluster_HasJoined</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:exclusiveGateway id="Gateway_HasJoined" name="Has it joined?" default="Flow_HasJoined_RejoinWasAbandoned">
      <bpmn:incoming>Flow_JoinCluster_HasJoined</bpmn:incoming>
      <bpmn:outgoing>Flow_HasJoined_PutGroupsBack</bpmn:outgoing>
      <bpmn:outgoing>Flow_HasJoined_RejoinWasAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:callActivity id="Call_PutGroupsBack" name="Put groups back" camunda:modelerTemplate="io.quiesce.phases.put-groups-back" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="put-groups-back" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:out source="outcome" target="putBackOutcome" />
        <camunda:properties>
          <camunda:property name="stage" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_HasJoined_PutGroupsBack</bpmn:incoming>
      <bpmn:outgoing>Flow_PutGroupsBack_GroupsBack</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:exclusiveGateway id="Gateway_GroupsBack" name="Groups back?" default="Flow_GroupsBack_NodeIsBackWithoutItsGroups">
      <bpmn:incoming>Flow_PutGroupsBack_GroupsBack</bpmn:incoming>
      <bpmn:outgoing>Flow_GroupsBack_WaitForResync</bpmn:outgoing>
      <bpmn:outgoing>Flow_GroupsBack_NodeIsBackWithoutItsGroups</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:callActivity id="Call_WaitForResync" name="Wait until nothing resyncs" camunda:modelerTemplate="io.quiesce.phases.watch-recovery" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="watch-recovery" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:in source="drainLimit" target="drainLimit" />
        <camunda:out source="outcome" target="recoveryOutcome" />
        <camunda:properties>
          <camunda:property name="stage" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_GroupsBack_WaitForResync</bpmn:incoming>
      <bpmn:outgoing>Flow_WaitForResync_MirrorsCurrent</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:exclusiveGateway id="Gateway_MirrorsCurrent" name="Mirrors current?" default="Flow_MirrorsCurrent_ResyncIsUnfinished">
      <bpmn:incoming>Flow_WaitForResync_MirrorsCurrent</bpmn:incoming>
      <bpmn:outgoing>Flow_MirrorsCurrent_AfterHook</bpmn:outgoing>
      <bpmn:outgoing>Flow_MirrorsCurrent_ResyncIsUnfinished</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_ResyncIsUnfinished" name="Resync is unfinished">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="remarks" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_MirrorsCurrent_ResyncIsUnfinished</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:callActivity id="Call_AfterHook" name="Run pending reboot.after hooks" camunda:modelerTemplate="io.quiesce.phases.run-command" camunda:modelerTemplateVersion="5" camunda:asyncBefore="true" calledElement="run-command" camunda:calledElementBinding="deployment">
      <bpmn:documentation>Only on nodes where an earlier run has sent reboot.before, and has ended before reboot.after.</bpmn:documentation>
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
          <camunda:property name="onlyWhereOpen" value="true" />
          <camunda:property name="lastByCheck" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_MirrorsCurrent_AfterHook</bpmn:incoming>
      <bpmn:outgoing>Flow_AfterHook_HookHasRun</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:exclusiveGateway id="Gateway_HookHasRun" name="Hook has run?" default="Flow_HookHasRun_HookHasNotRun">
      <bpmn:incoming>Flow_AfterHook_HookHasRun</bpmn:incoming>
      <bpmn:outgoing>Flow_HookHasRun_NodeIsBack</bpmn:outgoing>
      <bpmn:outgoing>Flow_HookHasRun_HookHasNotRun</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_HookHasNotRun" name="Node is back without its hook">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="remarks" />
          <camunda:property name="next" value="vxvm-rejoin" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_HookHasRun_HookHasNotRun</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_NodeIsBack" name="Node is back">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="good" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_HookHasRun_NodeIsBack</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_PlanWasRejected" name="Plan was rejected">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_PlanApproved_PlanWasRejected</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_RejoinWasAbandoned" name="Rejoin was abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
          <camunda:property name="next" value="vxvm-rejoin" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_HasJoined_RejoinWasAbandoned</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_NodeIsBackWithoutItsGroups" name="Node is back without its groups">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="remarks" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_GroupsBack_NodeIsBackWithoutItsGroups</bpmn:incoming>
    </bpmn:endEvent>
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
        <bpmn:outgoing>Flow_ReportNodeStatesAfterAbort_RejoinWasAborted</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_RejoinWasAborted" name="Rejoin was aborted">
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="result" value="bad" />
            <camunda:property name="next" value="vxvm-rejoin" />
            <camunda:property name="sets" value="outcome=End_RejoinWasAborted" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_ReportNodeStatesAfterAbort_RejoinWasAborted</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_AbortRequested_CleanUpAfterAbort" sourceRef="Start_AbortRequested" targetRef="Task_CleanUpAfterAbort" />
      <bpmn:sequenceFlow id="Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort" sourceRef="Task_CleanUpAfterAbort" targetRef="Task_ReportNodeStatesAfterAbort" />
      <bpmn:sequenceFlow id="Flow_ReportNodeStatesAfterAbort_RejoinWasAborted" sourceRef="Task_ReportNodeStatesAfterAbort" targetRef="End_RejoinWasAborted" />
    </bpmn:subProcess>
    <bpmn:sequenceFlow id="Flow_RejoinRequested_TakeLease" sourceRef="Start_RejoinRequested" targetRef="Task_TakeLease" />
    <bpmn:sequenceFlow id="Flow_TakeLease_SurveyBeforeRejoin" sourceRef="Task_TakeLease" targetRef="Task_SurveyBeforeRejoin" />
    <bpmn:sequenceFlow id="Flow_SurveyBeforeRejoin_PlanAgainJoin" sourceRef="Task_SurveyBeforeRejoin" targetRef="Gateway_PlanAgainJoin" />
    <bpmn:sequenceFlow id="Flow_PlanAgainJoin_ApprovePlan" sourceRef="Gateway_PlanAgainJoin" targetRef="Task_ApprovePlan" />
    <bpmn:sequenceFlow id="Flow_RenewOldPlan_JoinCluster" sourceRef="Task_RenewOldPlan" targetRef="Call_JoinCluster" />
    <bpmn:sequenceFlow id="Flow_PlanHasChanged_PlanAgainJoin" sourceRef="Boundary_PlanHasChanged" targetRef="Gateway_PlanAgainJoin" />
    <bpmn:sequenceFlow id="Flow_ApprovePlan_PlanApproved" sourceRef="Task_ApprovePlan" targetRef="Gateway_PlanApproved" />
    <bpmn:sequenceFlow id="Flow_PlanApproved_RenewOldPlan" name="yes" sourceRef="Gateway_PlanApproved" targetRef="Task_RenewOldPlan">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${planDecision == 'approve'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_PlanApproved_PlanWasRejected" name="no" sourceRef="Gateway_PlanApproved" targetRef="End_PlanWasRejected" />
    <bpmn:sequenceFlow id="Flow_JoinCluster_HasJoined" sourceRef="Call_JoinCluster" targetRef="Gateway_HasJoined" />
    <bpmn:sequenceFlow id="Flow_HasJoined_PutGroupsBack" name="yes" sourceRef="Gateway_HasJoined" targetRef="Call_PutGroupsBack">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${joinOutcome == 'done'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_HasJoined_RejoinWasAbandoned" name="no" sourceRef="Gateway_HasJoined" targetRef="End_RejoinWasAbandoned" />
    <bpmn:sequenceFlow id="Flow_PutGroupsBack_GroupsBack" sourceRef="Call_PutGroupsBack" targetRef="Gateway_GroupsBack" />
    <bpmn:sequenceFlow id="Flow_GroupsBack_WaitForResync" name="yes" sourceRef="Gateway_GroupsBack" targetRef="Call_WaitForResync">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${putBackOutcome == 'done'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_GroupsBack_NodeIsBackWithoutItsGroups" name="no" sourceRef="Gateway_GroupsBack" targetRef="End_NodeIsBackWithoutItsGroups" />
    <bpmn:sequenceFlow id="Flow_WaitForResync_MirrorsCurrent" sourceRef="Call_WaitForResync" targetRef="Gateway_MirrorsCurrent" />
    <bpmn:sequenceFlow id="Flow_MirrorsCurrent_AfterHook" name="yes" sourceRef="Gateway_MirrorsCurrent" targetRef="Call_AfterHook">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${recoveryOutcome == 'done'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterHook_HookHasRun" sourceRef="Call_AfterHook" targetRef="Gateway_HookHasRun" />
    <bpmn:sequenceFlow id="Flow_HookHasRun_NodeIsBack" name="yes" sourceRef="Gateway_HookHasRun" targetRef="End_NodeIsBack">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${afterHookOutcome == 'done'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_HookHasRun_HookHasNotRun" name="no" sourceRef="Gateway_HookHasRun" targetRef="End_HookHasNotRun" />
    <bpmn:sequenceFlow id="Flow_MirrorsCurrent_ResyncIsUnfinished" name="no" sourceRef="Gateway_MirrorsCurrent" targetRef="End_ResyncIsUnfinished" />
  </bpmn:process>
  <bpmn:message id="Message_Abort" name="Abort" />
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
</bpmn:definitions>
