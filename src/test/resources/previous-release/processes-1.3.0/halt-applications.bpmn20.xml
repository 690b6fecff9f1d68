<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_halt-applications" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="halt-applications" name="Stop applications" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Stops what uses shared volumes on the node that is going to leave: service groups of VCS that mount nothing, in the order of their dependencies, and then the applications that the inventory names. What is stopped already is left alone; nothing is forced.</bpmn:documentation>
    <bpmn:startEvent id="Start_HaltRequested" name="Halt requested">
      <bpmn:outgoing>Flow_HaltRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_HaltRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_HaltApplications</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_HaltApplications" name="Stop applications">
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="groupMoving">${false}</camunda:inputParameter>
        </camunda:inputOutput>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_RetryJoin_HaltApplications</bpmn:incoming>
      <bpmn:outgoing>Flow_HaltApplications_ApplicationsAreHalted</bpmn:outgoing>
      <bpmn:startEvent id="Start_Halt" name="Halt begun">
        <bpmn:outgoing>Flow_Halt_HaltServiceGroups</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:exclusiveGateway id="Gateway_GroupsAgain">
        <bpmn:incoming>Flow_Halt_HaltServiceGroups</bpmn:incoming>
        <bpmn:incoming>Flow_WaitForGroups_GroupsAgain</bpmn:incoming>
        <bpmn:outgoing>Flow_GroupsAgain_HaltServiceGroups</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:serviceTask id="Task_HaltServiceGroups" name="Stop service groups" camunda:modelerTemplate="io.quiesce.steps.haltServiceGroups" camunda:modelerTemplateVersion="3" camunda:asyncBefore="true" camunda:delegateExpression="${haltServiceGroups}">
        <bpmn:documentation>Asks VCS to switch or stop each group in turn, parents before children. A switch is done when the group is online on its target.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="longWait">phase</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_GroupsAgain_HaltServiceGroups</bpmn:incoming>
        <bpmn:outgoing>Flow_HaltServiceGroups_GroupsMoving</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_GroupsMoving" name="Group moving?" default="Flow_HaltServiceGroups_HaltOtherApplications">
        <bpmn:incoming>Flow_HaltServiceGroups_GroupsMoving</bpmn:incoming>
        <bpmn:outgoing>Flow_HaltServiceGroups_HaltOtherApplications</bpmn:outgoing>
        <bpmn:outgoing>Flow_GroupsMoving_WaitForGroups</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:callActivity id="Call_WaitForGroups" name="Wait for service groups" camunda:modelerTemplate="io.quiesce.phases.wait-for-groups" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="wait-for-groups" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="groupLimit" target="drainLimit" />
          <camunda:out source="outcome" target="groupOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_GroupsMoving_WaitForGroups</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitForGroups_GroupsAgain</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:sequenceFlow id="Flow_GroupsAgain_HaltServiceGroups" sourceRef="Gateway_GroupsAgain" targetRef="Task_HaltServiceGroups" />
      <bpmn:sequenceFlow id="Flow_HaltServiceGroups_GroupsMoving" sourceRef="Task_HaltServiceGroups" targetRef="Gateway_GroupsMoving" />
      <bpmn:sequenceFlow id="Flow_GroupsMoving_WaitForGroups" name="yes" sourceRef="Gateway_GroupsMoving" targetRef="Call_WaitForGroups">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${groupMoving}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_WaitForGroups_GroupsAgain" sourceRef="Call_WaitForGroups" targetRef="Gateway_GroupsAgain" />
      <bpmn:serviceTask id="Task_HaltOtherApplications" name="Stop applications outside VCS" camunda:modelerTemplate="io.quiesce.steps.haltOtherApplications" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${haltOtherApplications}">
        <bpmn:documentation>Stops, in the order of the inventory, what VCS does not manage, by the inventory's own commands, and waits until each is seen to be stopped.</bpmn:documentation>
        <bpmn:incoming>Flow_HaltServiceGroups_HaltOtherApplications</bpmn:incoming>
        <bpmn:outgoing>Flow_HaltOtherApplications_AllHalted</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_AllHalted" name="All are stopped">
        <bpmn:incoming>Flow_HaltOtherApplications_AllHalted</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Halt_HaltServiceGroups" sourceRef="Start_Halt" targetRef="Gateway_GroupsAgain" />
      <bpmn:sequenceFlow id="Flow_HaltServiceGroups_HaltOtherApplications" name="no" sourceRef="Gateway_GroupsMoving" targetRef="Task_HaltOtherApplications" />
      <bpmn:sequenceFlow id="Flow_HaltOtherApplications_AllHalted" sourceRef="Task_HaltOtherApplications" targetRef="End_AllHalted" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_ApplicationsAreHalted" name="Applications are stopped">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_HaltApplications_ApplicationsAreHalted</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_Abandoned" name="Abandoned" attachedToRef="SubProcess_HaltApplications">
      <bpmn:outgoing>Flow_Abandoned_WaitAbandoned</bpmn:outgoing>
      <bpmn:escalationEventDefinition id="Boundary_Abandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:boundaryEvent>
    <bpmn:endEvent id="End_WaitAbandoned" name="Waiting abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_Abandoned_WaitAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_WaitAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_Abandoned_WaitAbandoned" sourceRef="Boundary_Abandoned" targetRef="End_WaitAbandoned" />
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_HaltApplications">
      <bpmn:outgoing>Flow_StepFailed_ResolveFailure</bpmn:outgoing>
      <bpmn:errorEventDefinition id="Boundary_StepFailed_Definition" errorRef="Error_StepFailed" />
    </bpmn:boundaryEvent>
    <bpmn:userTask id="Task_ResolveFailure" name="Resolve failure" camunda:modelerTemplate="io.quiesce.questions.resolveFailure" camunda:modelerTemplateVersion="2" camunda:formRef="resolve-failure" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
      <bpmn:documentation>A person sees the node, the command and its output, and says how to go on. Retry repeats the phase; what is already done is not done again.</bpmn:documentation>
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="decision" />
          <camunda:inputParameter name="comment" />
          <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
          <camunda:outputParameter name="failureDecision">${decision}</camunda:outputParameter>
        </camunda:inputOutput>
        <camunda:properties>
          <camunda:property name="questionType" value="resolve-failure" />
          <camunda:property name="choices" value="retry,skip,abandon" />
          <camunda:property name="commentFor" value="skip,abandon" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_StepFailed_ResolveFailure</bpmn:incoming>
      <bpmn:outgoing>Flow_ResolveFailure_AfterFailure</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:exclusiveGateway id="Gateway_AfterFailure" name="What next?">
      <bpmn:incoming>Flow_ResolveFailure_AfterFailure</bpmn:incoming>
      <bpmn:outgoing>Flow_AfterFailure_RetryJoin</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_HaltAbandoned</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_HaltSkipped</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_HaltAbandoned" name="Stopping abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_HaltAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_HaltAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:endEvent id="End_HaltSkipped" name="Stopping skipped">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=skipped" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_HaltSkipped</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_HaltRequested_RetryJoin" sourceRef="Start_HaltRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_HaltApplications" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_HaltApplications" />
    <bpmn:sequenceFlow id="Flow_HaltApplications_ApplicationsAreHalted" sourceRef="SubProcess_HaltApplications" targetRef="End_ApplicationsAreHalted" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_HaltAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_HaltAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_HaltSkipped" name="skip" sourceRef="Gateway_AfterFailure" targetRef="End_HaltSkipped">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'skip'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
