<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_ceph-shutdown" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="ceph-shutdown" name="Shut down Ceph cluster" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D">
    <bpmn:documentation>Shuts down a whole Ceph cluster: clients first, then OSDs, then monitors, then the hosts.</bpmn:documentation>
    <bpmn:extensionElements>
      <camunda:properties>
        <camunda:property name="stack" value="ceph" />
      </camunda:properties>
    </bpmn:extensionElements>
    <bpmn:startEvent id="Start_Requested" name="Shutdown requested" camunda:formRef="ceph-shutdown-start" camunda:formRefBinding="deployment">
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
          <camunda:inputParameter name="off">no</camunda:inputParameter>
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
    <bpmn:subProcess id="SubProcess_Work" name="Shut down cluster">
      <bpmn:incoming>Flow_RenewOldPlan_Work</bpmn:incoming>
      <bpmn:outgoing>Flow_Work_ClusterIsOff</bpmn:outgoing>
      <bpmn:startEvent id="Start_Approved" name="Plan approved">
        <bpmn:outgoing>Flow_Approved_Groups</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:callActivity id="Call_Groups" name="Wait for placement groups" camunda:asyncBefore="true" calledElement="wait-until" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:in sourceExpression="mon" target="nodes" />
          <camunda:in sourceExpression="all=$(timeout 40 ceph --connect-timeout 10 pg stat -f json) &amp;&amp; echo &quot;$all&quot; | python3 -c 'import json, sys; p = json.load(sys.stdin); s = p[&quot;pg_summary&quot;]; print(s[&quot;num_pgs&quot;] - sum(n[&quot;num&quot;] for n in s[&quot;num_pg_by_state&quot;] if n[&quot;name&quot;].startswith(&quot;active+clean&quot;) and &quot;inconsistent&quot; not in n[&quot;name&quot;]) if p.get(&quot;pg_ready&quot;, True) and s[&quot;num_pgs&quot;] else 1)'" target="command" />
          <camunda:in sourceExpression="text" target="left" />
          <camunda:in sourceExpression="placement groups" target="unit" />
          <camunda:in sourceExpression="The data of these groups has fewer copies than it should have. It stays as it is while the cluster is off." target="cost" />
          <camunda:out source="outcome" target="groupsOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Approved_Groups</bpmn:incoming>
        <bpmn:outgoing>Flow_Groups_Clients</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_Clients" name="Stop clients" camunda:asyncBefore="true" calledElement="ceph-stop-clients" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="clientsOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Groups_Clients</bpmn:incoming>
        <bpmn:outgoing>Flow_Clients_Services</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_Services" name="Stop services" camunda:asyncBefore="true" calledElement="ceph-stop-services" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="servicesOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Clients_Services</bpmn:incoming>
        <bpmn:outgoing>Flow_Services_Hosts</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_Hosts" name="Shut down hosts" camunda:asyncBefore="true" calledElement="shut-down-hosts" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="mon, osd" target="nodes" />
          <camunda:out source="outcome" target="hostsOutcome" />
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Services_Hosts</bpmn:incoming>
        <bpmn:outgoing>Flow_Hosts_AllPhasesAreOver</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:endEvent id="End_AllPhasesAreOver" name="All phases are over">
        <bpmn:incoming>Flow_Hosts_AllPhasesAreOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Approved_Groups" sourceRef="Start_Approved" targetRef="Call_Groups" />
      <bpmn:sequenceFlow id="Flow_Groups_Clients" sourceRef="Call_Groups" targetRef="Call_Clients" />
      <bpmn:sequenceFlow id="Flow_Clients_Services" sourceRef="Call_Clients" targetRef="Call_Services" />
      <bpmn:sequenceFlow id="Flow_Services_Hosts" sourceRef="Call_Services" targetRef="Call_Hosts" />
      <bpmn:sequenceFlow id="Flow_Hosts_AllPhasesAreOver" sourceRef="Call_Hosts" targetRef="End_AllPhasesAreOver" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_ClusterIsOff" name="Ceph cluster is off">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="good" />
          <camunda:property name="next" value="ceph-restart" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_Work_ClusterIsOff</bpmn:incoming>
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
      <bpmn:outgoing>Flow_ReportNodeStates_ShutdownAbandoned</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:endEvent id="End_ShutdownAbandoned" name="Shutdown was abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
          <camunda:property name="next" value="ceph-restart" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReportNodeStates_ShutdownAbandoned</bpmn:incoming>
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
        <bpmn:outgoing>Flow_ReportNodeStatesAfterAbort_ShutdownAborted</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_ShutdownAborted" name="Shutdown was aborted">
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="result" value="bad" />
            <camunda:property name="next" value="ceph-restart" />
            <camunda:property name="sets" value="outcome=End_ShutdownAborted" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_ReportNodeStatesAfterAbort_ShutdownAborted</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_AbortRequested_CleanUpAfterAbort" sourceRef="Start_AbortRequested" targetRef="Task_CleanUpAfterAbort" />
      <bpmn:sequenceFlow id="Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort" sourceRef="Task_CleanUpAfterAbort" targetRef="Task_ReportNodeStatesAfterAbort" />
      <bpmn:sequenceFlow id="Flow_ReportNodeStatesAfterAbort_ShutdownAborted" sourceRef="Task_ReportNodeStatesAfterAbort" targetRef="End_ShutdownAborted" />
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
    <bpmn:sequenceFlow id="Flow_Work_ClusterIsOff" sourceRef="SubProcess_Work" targetRef="End_ClusterIsOff" />
    <bpmn:sequenceFlow id="Flow_Abandoned_CleanUpAfterAbandon" sourceRef="Boundary_Abandoned" targetRef="Task_CleanUpAfterAbandon" />
    <bpmn:sequenceFlow id="Flow_CleanUpAfterAbandon_ReportNodeStates" sourceRef="Task_CleanUpAfterAbandon" targetRef="Task_ReportNodeStates" />
    <bpmn:sequenceFlow id="Flow_ReportNodeStates_ShutdownAbandoned" sourceRef="Task_ReportNodeStates" targetRef="End_ShutdownAbandoned" />
  </bpmn:process>
  <bpmn:message id="Message_Abort" name="Abort" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
</bpmn:definitions>
