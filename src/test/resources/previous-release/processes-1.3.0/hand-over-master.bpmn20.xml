<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_hand-over-master" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="hand-over-master" name="Hand over master role" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Hands the role of the CVM master to another member, if the node that is going to leave has it, and sees from both sides that it has arrived.</bpmn:documentation>
    <bpmn:startEvent id="Start_HandOverRequested" name="Hand-over requested">
      <bpmn:outgoing>Flow_HandOverRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_HandOverRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_HandOverMaster</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_HandOverMaster" name="Hand over master role">
      <bpmn:incoming>Flow_RetryJoin_HandOverMaster</bpmn:incoming>
      <bpmn:outgoing>Flow_HandOverMaster_MasterIsElsewhere</bpmn:outgoing>
      <bpmn:startEvent id="Start_HandOver" name="Hand-over begun">
        <bpmn:outgoing>Flow_HandOver_HandOverMaster</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_HandOverMaster" name="Hand over master role" camunda:modelerTemplate="io.quiesce.steps.handOverMaster" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${handOverMaster}">
        <bpmn:documentation>Asks the master to hand its role on while nothing else is going on in the cluster, and waits until the node and the new master agree that the node is not the master any more.</bpmn:documentation>
        <bpmn:incoming>Flow_HandOver_HandOverMaster</bpmn:incoming>
        <bpmn:outgoing>Flow_HandOverMaster_RoleIsElsewhere</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_RoleIsElsewhere" name="Role is elsewhere">
        <bpmn:incoming>Flow_HandOverMaster_RoleIsElsewhere</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_HandOver_HandOverMaster" sourceRef="Start_HandOver" targetRef="Task_HandOverMaster" />
      <bpmn:sequenceFlow id="Flow_HandOverMaster_RoleIsElsewhere" sourceRef="Task_HandOverMaster" targetRef="End_RoleIsElsewhere" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_MasterIsElsewhere" name="Master is elsewhere">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_HandOverMaster_MasterIsElsewhere</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_HandOverMaster">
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
      <bpmn:outgoing>Flow_AfterFailure_HandOverAbandoned</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_HandOverSkipped</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_HandOverAbandoned" name="Hand-over abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_HandOverAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_HandOverAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:endEvent id="End_HandOverSkipped" name="Hand-over skipped">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=skipped" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_HandOverSkipped</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_HandOverRequested_RetryJoin" sourceRef="Start_HandOverRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_HandOverMaster" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_HandOverMaster" />
    <bpmn:sequenceFlow id="Flow_HandOverMaster_MasterIsElsewhere" sourceRef="SubProcess_HandOverMaster" targetRef="End_MasterIsElsewhere" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_HandOverAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_HandOverAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_HandOverSkipped" name="skip" sourceRef="Gateway_AfterFailure" targetRef="End_HandOverSkipped">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'skip'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
