<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_close-gab-ports" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="close-gab-ports" name="Close GAB ports" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Stops VCS and CFS on a node that has left cleanly, and verifies that its GAB ports are closed. Then it may be patched and rebooted.</bpmn:documentation>
    <bpmn:startEvent id="Start_Requested" name="Node has left">
      <bpmn:outgoing>Flow_Requested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_Requested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_Work</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_Work" name="Close GAB ports">
      <bpmn:incoming>Flow_RetryJoin_Work</bpmn:incoming>
      <bpmn:outgoing>Flow_Work_Done</bpmn:outgoing>
      <bpmn:startEvent id="Start_Begun" name="Closing begun">
        <bpmn:outgoing>Flow_Begun_CloseGabPorts</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_CloseGabPorts" name="Stop VCS and CFS" camunda:modelerTemplate="io.quiesce.steps.closeGabPorts" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${closeGabPorts}">
        <bpmn:documentation>Closes port h, then port f. Stops no service group.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="stage" value="Close GAB" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Begun_CloseGabPorts</bpmn:incoming>
        <bpmn:outgoing>Flow_CloseGabPorts_AllDone</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_AllDone" name="All is done">
        <bpmn:incoming>Flow_CloseGabPorts_AllDone</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Begun_CloseGabPorts" sourceRef="Start_Begun" targetRef="Task_CloseGabPorts" />
      <bpmn:sequenceFlow id="Flow_CloseGabPorts_AllDone" sourceRef="Task_CloseGabPorts" targetRef="End_AllDone" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_Done" name="Ports are closed">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_Work_Done</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_Work">
      <bpmn:outgoing>Flow_StepFailed_ResolveFailure</bpmn:outgoing>
      <bpmn:errorEventDefinition id="Boundary_StepFailed_Definition" errorRef="Error_StepFailed" />
    </bpmn:boundaryEvent>
    <bpmn:userTask id="Task_ResolveFailure" name="Resolve failure" camunda:modelerTemplate="io.quiesce.questions.resolveOrAbandon" camunda:modelerTemplateVersion="1" camunda:formRef="resolve-or-abandon" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
      <bpmn:documentation>A person sees the node, the command and its output, and says how to go on. There is no skip: a reboot with open ports may panic another node.</bpmn:documentation>
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="decision" />
          <camunda:inputParameter name="comment" />
          <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
          <camunda:outputParameter name="failureDecision">${decision}</camunda:outputParameter>
        </camunda:inputOutput>
        <camunda:properties>
          <camunda:property name="questionType" value="resolve-failure" />
          <camunda:property name="choices" value="retry,abandon" />
          <camunda:property name="commentFor" value="abandon" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_StepFailed_ResolveFailure</bpmn:incoming>
      <bpmn:outgoing>Flow_ResolveFailure_AfterFailure</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:exclusiveGateway id="Gateway_AfterFailure" name="What next?">
      <bpmn:incoming>Flow_ResolveFailure_AfterFailure</bpmn:incoming>
      <bpmn:outgoing>Flow_AfterFailure_RetryJoin</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_Abandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_Abandoned" name="Closing abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_Abandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_Abandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_Requested_RetryJoin" sourceRef="Start_Requested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_Work" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_Work" />
    <bpmn:sequenceFlow id="Flow_Work_Done" sourceRef="SubProcess_Work" targetRef="End_Done" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_Abandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_Abandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
