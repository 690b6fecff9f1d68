<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_join-cluster" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="join-cluster" name="Join cluster" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Brings a node back into the cluster: waits while a recovery is in progress, asks it to join once, and sees from the node and from the other members that it has arrived.</bpmn:documentation>
    <bpmn:startEvent id="Start_JoinRequested" name="Join requested">
      <bpmn:outgoing>Flow_JoinRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_JoinRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_JoinCluster</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_JoinCluster" name="Wait and join">
      <bpmn:incoming>Flow_RetryJoin_JoinCluster</bpmn:incoming>
      <bpmn:outgoing>Flow_JoinCluster_NodeHasJoined</bpmn:outgoing>
      <bpmn:startEvent id="Start_Join" name="Join begun">
        <bpmn:outgoing>Flow_Join_WaitForRecovery</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_WaitForRecovery" name="Wait for recovery" camunda:modelerTemplate="io.quiesce.steps.waitForRecovery" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${waitForRecovery}">
        <bpmn:documentation>Waits while the members resynchronise or reconfigure: a node is not admitted before the maps are merged.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="drainLimit">${drainLimit}</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Join_WaitForRecovery</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitForRecovery_JoinCluster</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:serviceTask id="Task_JoinCluster" name="Join cluster" camunda:modelerTemplate="io.quiesce.steps.joinCluster" camunda:modelerTemplateVersion="3" camunda:asyncBefore="true" camunda:delegateExpression="${joinCluster}">
        <bpmn:documentation>Asks the node to join, by VCS or by itself, once, and waits until the node and the other members agree that it has. A reason that waiting does not fix is a person's decision.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="drainLimit">${drainLimit}</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_WaitForRecovery_JoinCluster</bpmn:incoming>
        <bpmn:outgoing>Flow_JoinCluster_NodeIsMember</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_NodeIsMember" name="Node is a member">
        <bpmn:incoming>Flow_JoinCluster_NodeIsMember</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Join_WaitForRecovery" sourceRef="Start_Join" targetRef="Task_WaitForRecovery" />
      <bpmn:sequenceFlow id="Flow_WaitForRecovery_JoinCluster" sourceRef="Task_WaitForRecovery" targetRef="Task_JoinCluster" />
      <bpmn:sequenceFlow id="Flow_JoinCluster_NodeIsMember" sourceRef="Task_JoinCluster" targetRef="End_NodeIsMember" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_NodeHasJoined" name="Node has joined">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_JoinCluster_NodeHasJoined</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_JoinCluster">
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
      <bpmn:outgoing>Flow_AfterFailure_JoinAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_JoinAbandoned" name="Joining abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_JoinAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_JoinAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_JoinRequested_RetryJoin" sourceRef="Start_JoinRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_JoinCluster" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_JoinCluster" />
    <bpmn:sequenceFlow id="Flow_JoinCluster_NodeHasJoined" sourceRef="SubProcess_JoinCluster" targetRef="End_NodeHasJoined" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_JoinAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_JoinAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
