<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_start-virtual-machines" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="start-virtual-machines" name="Start virtual machines" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Starts the virtual machines that ran before the shutdown, and only those. A virtual machine counts as back only when it is seen to run some seconds after its start.</bpmn:documentation>
    <bpmn:startEvent id="Start_MachineStartRequested" name="Start requested">
      <bpmn:outgoing>Flow_MachineStartRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_MachineStartRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_StartVirtualMachines</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_StartVirtualMachines" name="Bring virtual machines up">
      <bpmn:incoming>Flow_RetryJoin_StartVirtualMachines</bpmn:incoming>
      <bpmn:outgoing>Flow_StartVirtualMachines_MachinesAreBack</bpmn:outgoing>
      <bpmn:startEvent id="Start_MachineStart" name="Start begun">
        <bpmn:outgoing>Flow_MachineStart_StartVirtualMachines</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_StartVirtualMachines" name="Start virtual machines" camunda:modelerTemplate="io.quiesce.steps.startVirtualMachines" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${startVirtualMachines}">
        <bpmn:documentation>Starts each virtual machine of the plan that does not run; those that run are left alone.</bpmn:documentation>
        <bpmn:incoming>Flow_MachineStart_StartVirtualMachines</bpmn:incoming>
        <bpmn:outgoing>Flow_StartVirtualMachines_WaitForVirtualMachines</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:serviceTask id="Task_WaitForVirtualMachines" name="Wait for virtual machines" camunda:modelerTemplate="io.quiesce.steps.waitForVirtualMachines" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${waitForVirtualMachines}">
        <bpmn:documentation>Checks some seconds later whether each of them still runs.</bpmn:documentation>
        <bpmn:incoming>Flow_StartVirtualMachines_WaitForVirtualMachines</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitForVirtualMachines_MachinesRun</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_MachinesRun" name="VMs run">
        <bpmn:incoming>Flow_WaitForVirtualMachines_MachinesRun</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_MachineStart_StartVirtualMachines" sourceRef="Start_MachineStart" targetRef="Task_StartVirtualMachines" />
      <bpmn:sequenceFlow id="Flow_StartVirtualMachines_WaitForVirtualMachines" sourceRef="Task_StartVirtualMachines" targetRef="Task_WaitForVirtualMachines" />
      <bpmn:sequenceFlow id="Flow_WaitForVirtualMachines_MachinesRun" sourceRef="Task_WaitForVirtualMachines" targetRef="End_MachinesRun" />
    </bpmn:subProcess>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_StartVirtualMachines">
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
      <bpmn:outgoing>Flow_AfterFailure_StartAbandoned</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_StartSkipped</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_RetryJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_MachinesAreBack" name="VMs are back">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_StartVirtualMachines_MachinesAreBack</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:endEvent id="End_StartAbandoned" name="Start abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_StartAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_StartAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:endEvent id="End_StartSkipped" name="Start skipped">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=skipped" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_StartSkipped</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_MachineStartRequested_RetryJoin" sourceRef="Start_MachineStartRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_StartVirtualMachines" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_StartVirtualMachines" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_StartVirtualMachines_MachinesAreBack" sourceRef="SubProcess_StartVirtualMachines" targetRef="End_MachinesAreBack" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_StartAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_StartAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_StartSkipped" name="skip" sourceRef="Gateway_AfterFailure" targetRef="End_StartSkipped">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'skip'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="Step failed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
