<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_wait-until-node-may-leave" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="wait-until-node-may-leave" name="Wait until node may leave" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Waits until the cluster is stable and every shared volume of the node is closed. What holds the leave up, another reconfiguration or a volume that was opened again, is shown on the run's page. Nothing has been asked of the node yet, so the run can still be aborted.</bpmn:documentation>
    <bpmn:startEvent id="Start_WaitRequested" name="Wait requested">
      <bpmn:outgoing>Flow_WaitRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_WaitRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_WaitUntilNodeMayLeave</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_WaitUntilNodeMayLeave" name="Wait until node may leave">
      <bpmn:incoming>Flow_RetryJoin_WaitUntilNodeMayLeave</bpmn:incoming>
      <bpmn:outgoing>Flow_WaitUntilNodeMayLeave_NodeMayLeave</bpmn:outgoing>
      <bpmn:startEvent id="Start_Wait" name="Wait begun">
        <bpmn:outgoing>Flow_Wait_WaitUntilNodeMayLeave</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_WaitUntilNodeMayLeave" name="Wait until node may leave" camunda:modelerTemplate="io.quiesce.steps.waitUntilNodeMayLeave" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${waitUntilNodeMayLeave}">
        <bpmn:documentation>Polls the node and the members that stay until nothing blocks the leave. A person decides when that takes longer than the drain limit.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="drainLimit">${drainLimit}</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Wait_WaitUntilNodeMayLeave</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitUntilNodeMayLeave_NothingInTheWay</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_NothingInTheWay" name="Nothing is in the way">
        <bpmn:incoming>Flow_WaitUntilNodeMayLeave_NothingInTheWay</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Wait_WaitUntilNodeMayLeave" sourceRef="Start_Wait" targetRef="Task_WaitUntilNodeMayLeave" />
      <bpmn:sequenceFlow id="Flow_WaitUntilNodeMayLeave_NothingInTheWay" sourceRef="Task_WaitUntilNodeMayLeave" targetRef="End_NothingInTheWay" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_NodeMayLeave" name="Node may leave">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_WaitUntilNodeMayLeave_NodeMayLeave</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_WaitUntilNodeMayLeave">
      <bpmn:outgoing>Flow_StepFailed_ResolveFailure</bpmn:outgoing>
      <bpmn:errorEventDefinition id="Boundary_StepFailed_Definition" errorRef="Error_StepFailed" />
    </bpmn:boundaryEvent>
    <bpmn:userTask id="Task_ResolveFailure" name="Resolve failure" camunda:modelerTemplate="io.quiesce.questions.resolveOrAbandon" camunda:modelerTemplateVersion="1" camunda:formRef="resolve-or-abandon" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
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
      <bpmn:outgoing>Flow_AfterFailure_WaitAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_WaitAbandoned" name="Waiting abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_WaitAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_WaitAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_WaitRequested_RetryJoin" sourceRef="Start_WaitRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_WaitUntilNodeMayLeave" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_WaitUntilNodeMayLeave" />
    <bpmn:sequenceFlow id="Flow_WaitUntilNodeMayLeave_NodeMayLeave" sourceRef="SubProcess_WaitUntilNodeMayLeave" targetRef="End_NodeMayLeave" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_WaitAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_WaitAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
