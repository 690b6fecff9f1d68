<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_ceph-restart" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="ceph-restart" name="Restart Ceph cluster" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D">
    <bpmn:documentation>Brings a Ceph cluster back after its shutdown, and starts the applications that ran before.</bpmn:documentation>
    <bpmn:extensionElements>
      <camunda:properties>
        <camunda:property name="stack" value="ceph" />
      </camunda:properties>
    </bpmn:extensionElements>
    <bpmn:startEvent id="Start_Requested" name="Restart requested" camunda:formRef="ceph-restart-start" camunda:formRefBinding="deployment">
      <bpmn:outgoing>Flow_Requested_TakeLease</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:serviceTask id="Task_TakeLease" name="Take lease" camunda:modelerTemplate="io.quiesce.steps.takeLease" camunda:modelerTemplateVersion="3" camunda:delegateExpression="${takeLease}">
      <bpmn:documentation>Checks what was asked for and takes the right to do maintenance on the cluster. Refuses the start with a sentence if another run holds it.</bpmn:documentation>
      <bpmn:incoming>Flow_Requested_TakeLease</bpmn:incoming>
      <bpmn:outgoing>Flow_TakeLease_SurveyHosts</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:serviceTask id="Task_SurveyHosts" name="Survey hosts" camunda:modelerTemplate="io.quiesce.steps.surveyHosts" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${surveyHosts}">
      <bpmn:documentation>Looks at every node without changing anything and makes the plan from this diagram.</bpmn:documentation>
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="off">yes</camunda:inputParameter>
        </camunda:inputOutput>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_TakeLease_SurveyHosts</bpmn:incoming>
      <bpmn:outgoing>Flow_SurveyHosts_PlanAgainJoin</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:exclusiveGateway id="Gateway_PlanAgainJoin">
      <bpmn:incoming>Flow_SurveyHosts_PlanAgainJoin</bpmn:incoming>
      <bpmn:incoming>Flow_PlanHasChanged_PlanAgainJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_PlanAgainJoin_ApprovePlan</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:userTask id="Task_ApprovePlan" name="Approve plan" camunda:formRef="approve-plan" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
      <bpmn:documentation>A person reads the plan and its findings, and says yes or no.</bpmn:documentation>
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="decision" />
          <camunda:inputParameter name="comment" />
          <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
          <camunda:outputParameter name="planDecision">${decision}</camunda:outputParameter>
        </camunda:inputOutput>
        <camunda:properties>
          <camunda:property name="choices" value="approve,reject" />
          <camunda:property name="commentFor" value="reject" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_PlanAgainJoin_ApprovePlan</bpmn:incoming>
      <bpmn:outgoing>Flow_ApprovePlan_PlanApproved</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:exclusiveGateway id="Gateway_PlanApproved" name="Plan approved?" default="Flow_PlanApproved_PlanWasRejected">
      <bpmn:incoming>Flow_ApprovePlan_PlanApproved</bpmn:incoming>
      <bpmn:outgoing>Flow_PlanApproved_PlanWasRejected</bpmn:outgoing>
      <bpmn:outgoing>Flow_PlanApproved_RenewOldPlan</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:serviceTask id="Task_RenewOldPlan" name="Renew old plan" camunda:modelerTemplate="io.quiesce.steps.renewOldPlan" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${renewOldPlan}">
      <bpmn:documentation>Surveys the cluster again if the plan was old when it was approved. A young plan passes at once.</bpmn:documentation>
      <bpmn:incoming>Flow_PlanApproved_RenewOldPlan</bpmn:incoming>
      <bpmn:outgoing>Flow_RenewOldPlan_Work</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:boundaryEvent id="Boundary_PlanHasChanged" name="Plan has changed" attachedToRef="Task_RenewOldPlan">
      <bpmn:outgoing>Flow_PlanHasChanged_PlanAgainJoin</bpmn:outgoing>
      <bpmn:errorEventDefinition id="Boundary_PlanHasChanged_Definition" errorRef="Error_StepFailed" />
    </bpmn:boundaryEvent>
    <bpmn:subProcess id="SubProcess_Work" name="Restart cluster">
      <bpmn:incoming>Flow_RenewOldPlan_Work</bpmn:incoming>
      <bpmn:outgoing>Flow_Work_ClusterIsBack</bpmn:outgoing>
      <bpmn:startEvent id="Start_Approved" name="Plan approved">
        <bpmn:outgoing>Flow_Approved_Hosts</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:callActivity id="Call_Hosts" name="Switch on hosts" camunda:asyncBefore="true" calledElement="switch-on-hosts" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="mon, osd" target="nodes" />
          <camunda:out source="outcome" target="hostsOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Approved_Hosts</bpmn:incoming>
        <bpmn:outgoing>Flow_Hosts_Whole</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_Whole" name="Wait until whole" camunda:asyncBefore="true" calledElement="ceph-wait-until-whole" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="wholeOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Hosts_Whole</bpmn:incoming>
        <bpmn:outgoing>Flow_Whole_Open</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_Open" name="Open to clients" camunda:asyncBefore="true" calledElement="ceph-open" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="openOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Whole_Open</bpmn:incoming>
        <bpmn:outgoing>Flow_Open_RecordWhoIsBack</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:serviceTask id="Task_RecordWhoIsBack" name="Record state of nodes" camunda:modelerTemplate="io.quiesce.steps.reportNodeStates" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${reportNodeStates}">
        <bpmn:documentation>People may have gone on without a host: the end of the run says so.</bpmn:documentation>
        <bpmn:incoming>Flow_Open_RecordWhoIsBack</bpmn:incoming>
        <bpmn:outgoing>Flow_RecordWhoIsBack_AllPhasesAreOver</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_AllPhasesAreOver" name="All phases are over">
        <bpmn:incoming>Flow_RecordWhoIsBack_AllPhasesAreOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Approved_Hosts" sourceRef="Start_Approved" targetRef="Call_Hosts" />
      <bpmn:sequenceFlow id="Flow_Hosts_Whole" sourceRef="Call_Hosts" targetRef="Call_Whole" />
      <bpmn:sequenceFlow id="Flow_Whole_Open" sourceRef="Call_Whole" targetRef="Call_Open" />
      <bpmn:sequenceFlow id="Flow_Open_RecordWhoIsBack" sourceRef="Call_Open" targetRef="Task_RecordWhoIsBack" />
      <bpmn:sequenceFlow id="Flow_RecordWhoIsBack_AllPhasesAreOver" sourceRef="Task_RecordWhoIsBack" targetRef="End_AllPhasesAreOver" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_ClusterIsBack" name="Ceph cluster is back">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="good" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_Work_ClusterIsBack</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_PlanWasRejected" name="Plan was rejected">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_PlanApproved_PlanWasRejected</bpmn:incoming>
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
      <bpmn:outgoing>Flow_ReportNodeStates_RestartAbandoned</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:endEvent id="End_RestartAbandoned" name="Restart was abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReportNodeStates_RestartAbandoned</bpmn:incoming>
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
        <bpmn:outgoing>Flow_ReportNodeStatesAfterAbort_RestartAborted</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_RestartAborted" name="Restart was aborted">
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="result" value="bad" />
            <camunda:property name="sets" value="outcome=End_RestartAborted" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_ReportNodeStatesAfterAbort_RestartAborted</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_AbortRequested_CleanUpAfterAbort" sourceRef="Start_AbortRequested" targetRef="Task_CleanUpAfterAbort" />
      <bpmn:sequenceFlow id="Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort" sourceRef="Task_CleanUpAfterAbort" targetRef="Task_ReportNodeStatesAfterAbort" />
      <bpmn:sequenceFlow id="Flow_ReportNodeStatesAfterAbort_RestartAborted" sourceRef="Task_ReportNodeStatesAfterAbort" targetRef="End_RestartAborted" />
    </bpmn:subProcess>
    <bpmn:sequenceFlow id="Flow_Requested_TakeLease" sourceRef="Start_Requested" targetRef="Task_TakeLease" />
    <bpmn:sequenceFlow id="Flow_TakeLease_SurveyHosts" sourceRef="Task_TakeLease" targetRef="Task_SurveyHosts" />
    <bpmn:sequenceFlow id="Flow_SurveyHosts_PlanAgainJoin" sourceRef="Task_SurveyHosts" targetRef="Gateway_PlanAgainJoin" />
    <bpmn:sequenceFlow id="Flow_PlanHasChanged_PlanAgainJoin" sourceRef="Boundary_PlanHasChanged" targetRef="Gateway_PlanAgainJoin" />
    <bpmn:sequenceFlow id="Flow_PlanAgainJoin_ApprovePlan" sourceRef="Gateway_PlanAgainJoin" targetRef="Task_ApprovePlan" />
    <bpmn:sequenceFlow id="Flow_ApprovePlan_PlanApproved" sourceRef="Task_ApprovePlan" targetRef="Gateway_PlanApproved" />
    <bpmn:sequenceFlow id="Flow_PlanApproved_PlanWasRejected" name="no" sourceRef="Gateway_PlanApproved" targetRef="End_PlanWasRejected" />
    <bpmn:sequenceFlow id="Flow_PlanApproved_RenewOldPlan" name="yes" sourceRef="Gateway_PlanApproved" targetRef="Task_RenewOldPlan">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${planDecision == 'approve'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_RenewOldPlan_Work" sourceRef="Task_RenewOldPlan" targetRef="SubProcess_Work" />
    <bpmn:sequenceFlow id="Flow_Work_ClusterIsBack" sourceRef="SubProcess_Work" targetRef="End_ClusterIsBack" />
    <bpmn:sequenceFlow id="Flow_Abandoned_CleanUpAfterAbandon" sourceRef="Boundary_Abandoned" targetRef="Task_CleanUpAfterAbandon" />
    <bpmn:sequenceFlow id="Flow_CleanUpAfterAbandon_ReportNodeStates" sourceRef="Task_CleanUpAfterAbandon" targetRef="Task_ReportNodeStates" />
    <bpmn:sequenceFlow id="Flow_ReportNodeStates_RestartAbandoned" sourceRef="Task_ReportNodeStates" targetRef="End_RestartAbandoned" />
  </bpmn:process>
  <bpmn:message id="Message_Abort" name="Abort" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
</bpmn:definitions>
