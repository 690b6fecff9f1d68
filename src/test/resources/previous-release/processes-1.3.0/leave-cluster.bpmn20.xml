<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_leave-cluster" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="leave-cluster" name="Leave cluster" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Makes a last check, asks the node to leave exactly once, waits for as long as it takes, and proves from the node and from the members that stay whether it has left, and whether cleanly. From the moment of asking there is no way back.</bpmn:documentation>
    <bpmn:startEvent id="Start_LeaveRequested" name="Leave requested">
      <bpmn:outgoing>Flow_LeaveRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_LeaveRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_LeaveCluster</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_LeaveCluster" name="Leave and verify">
      <bpmn:incoming>Flow_RetryJoin_LeaveCluster</bpmn:incoming>
      <bpmn:outgoing>Flow_LeaveCluster_NodeHasLeft</bpmn:outgoing>
      <bpmn:startEvent id="Start_Leave" name="Leave begun">
        <bpmn:outgoing>Flow_Leave_LeaveCluster</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_LeaveCluster" name="Leave cluster" camunda:modelerTemplate="io.quiesce.steps.leaveCluster" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${leaveCluster}">
        <bpmn:documentation>Makes a last check, asks the node to leave exactly once, even if the connection is lost, and waits until it is out. What it waits for, such as a volume that was opened in that moment, is shown on the run's page.</bpmn:documentation>
        <bpmn:incoming>Flow_Leave_LeaveCluster</bpmn:incoming>
        <bpmn:outgoing>Flow_LeaveCluster_VerifyLeave</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:serviceTask id="Task_VerifyLeave" name="Verify leave" camunda:modelerTemplate="io.quiesce.steps.verifyLeave" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${verifyLeave}">
        <bpmn:documentation>Asks the node and the members that stay whether they agree that it has left, and whether anything is being resynchronised.</bpmn:documentation>
        <bpmn:incoming>Flow_LeaveCluster_VerifyLeave</bpmn:incoming>
        <bpmn:outgoing>Flow_VerifyLeave_NodeIsOut</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_NodeIsOut" name="Node is out">
        <bpmn:incoming>Flow_VerifyLeave_NodeIsOut</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Leave_LeaveCluster" sourceRef="Start_Leave" targetRef="Task_LeaveCluster" />
      <bpmn:sequenceFlow id="Flow_LeaveCluster_VerifyLeave" sourceRef="Task_LeaveCluster" targetRef="Task_VerifyLeave" />
      <bpmn:sequenceFlow id="Flow_VerifyLeave_NodeIsOut" sourceRef="Task_VerifyLeave" targetRef="End_NodeIsOut" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_NodeHasLeft" name="Node has left">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_LeaveCluster_NodeHasLeft</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_LeaveCluster">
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
      <bpmn:outgoing>Flow_AfterFailure_LeaveAbandoned</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_LeaveNotProved</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_LeaveAbandoned" name="Leave abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_LeaveAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_LeaveAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:endEvent id="End_LeaveNotProved" name="Leave is unverified">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=skipped" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_LeaveNotProved</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_LeaveRequested_RetryJoin" sourceRef="Start_LeaveRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_LeaveCluster" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_LeaveCluster" />
    <bpmn:sequenceFlow id="Flow_LeaveCluster_NodeHasLeft" sourceRef="SubProcess_LeaveCluster" targetRef="End_NodeHasLeft" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_LeaveAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_LeaveAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_LeaveNotProved" name="skip" sourceRef="Gateway_AfterFailure" targetRef="End_LeaveNotProved">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'skip'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:textAnnotation id="Annotation_PointOfNoReturn">
      <bpmn:text>Point of no return: a request to leave cannot be taken back.</bpmn:text>
    </bpmn:textAnnotation>
    <bpmn:association id="Association_PointOfNoReturn" associationDirection="None" sourceRef="Task_LeaveCluster" targetRef="Annotation_PointOfNoReturn" />
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
