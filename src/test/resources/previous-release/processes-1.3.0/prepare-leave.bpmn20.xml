<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_prepare-leave" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="prepare-leave" name="Prepare node for the leave" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Releases everything that keeps a node in its cluster: service groups and applications, the shared volumes that it has open, and the master role of CVM. Then it waits until the cluster is stable. The node has not been asked to leave yet. Whoever abandons one of these phases abandons the preparation.</bpmn:documentation>
    <bpmn:startEvent id="Start_PreparationRequested" name="Plan approved">
      <bpmn:outgoing>Flow_PreparationRequested_PrepareNode</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:subProcess id="SubProcess_PrepareNode" name="Prepare node for the leave">
      <bpmn:incoming>Flow_PreparationRequested_PrepareNode</bpmn:incoming>
      <bpmn:outgoing>Flow_PrepareNode_NodeIsPrepared</bpmn:outgoing>
      <bpmn:startEvent id="Start_PrepareNode" name="Preparing begun">
        <bpmn:outgoing>Flow_PrepareNode_HaltApplications</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:callActivity id="Call_HaltApplications" name="Stop applications" camunda:modelerTemplate="io.quiesce.phases.halt-applications" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" calledElement="halt-applications" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="haltOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="partOf" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PrepareNode_HaltApplications</bpmn:incoming>
        <bpmn:outgoing>Flow_HaltApplications_CloseVolumes</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_CloseVolumes" name="Close shared volumes" camunda:modelerTemplate="io.quiesce.phases.close-volumes" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" calledElement="close-volumes" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="closeOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="partOf" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_HaltApplications_CloseVolumes</bpmn:incoming>
        <bpmn:outgoing>Flow_CloseVolumes_HandOverMaster</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_HandOverMaster" name="Hand over master role" camunda:modelerTemplate="io.quiesce.phases.hand-over-master" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" calledElement="hand-over-master" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="masterOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="partOf" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_CloseVolumes_HandOverMaster</bpmn:incoming>
        <bpmn:outgoing>Flow_HandOverMaster_WaitUntilNodeMayLeave</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_WaitUntilNodeMayLeave" name="Wait until node may leave" camunda:modelerTemplate="io.quiesce.phases.wait-until-node-may-leave" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" calledElement="wait-until-node-may-leave" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="drainLimit" target="drainLimit" />
          <camunda:out source="outcome" target="waitOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="partOf" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_HandOverMaster_WaitUntilNodeMayLeave</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitUntilNodeMayLeave_NothingHoldsNode</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:endEvent id="End_NothingHoldsNode" name="Node is ready">
        <bpmn:incoming>Flow_WaitUntilNodeMayLeave_NothingHoldsNode</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_PrepareNode_HaltApplications" sourceRef="Start_PrepareNode" targetRef="Call_HaltApplications" />
      <bpmn:sequenceFlow id="Flow_HaltApplications_CloseVolumes" sourceRef="Call_HaltApplications" targetRef="Call_CloseVolumes" />
      <bpmn:sequenceFlow id="Flow_CloseVolumes_HandOverMaster" sourceRef="Call_CloseVolumes" targetRef="Call_HandOverMaster" />
      <bpmn:sequenceFlow id="Flow_HandOverMaster_WaitUntilNodeMayLeave" sourceRef="Call_HandOverMaster" targetRef="Call_WaitUntilNodeMayLeave" />
      <bpmn:sequenceFlow id="Flow_WaitUntilNodeMayLeave_NothingHoldsNode" sourceRef="Call_WaitUntilNodeMayLeave" targetRef="End_NothingHoldsNode" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_NodeIsPrepared" name="Node is prepared">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_PrepareNode_NodeIsPrepared</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_Abandoned" name="Abandoned" attachedToRef="SubProcess_PrepareNode">
      <bpmn:outgoing>Flow_Abandoned_PreparationAbandoned</bpmn:outgoing>
      <bpmn:escalationEventDefinition id="Boundary_Abandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:boundaryEvent>
    <bpmn:endEvent id="End_PreparationAbandoned" name="Preparing abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_Abandoned_PreparationAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_PreparationAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_PreparationRequested_PrepareNode" sourceRef="Start_PreparationRequested" targetRef="SubProcess_PrepareNode" />
    <bpmn:sequenceFlow id="Flow_PrepareNode_NodeIsPrepared" sourceRef="SubProcess_PrepareNode" targetRef="End_NodeIsPrepared" />
    <bpmn:sequenceFlow id="Flow_Abandoned_PreparationAbandoned" sourceRef="Boundary_Abandoned" targetRef="End_PreparationAbandoned" />
  </bpmn:process>
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
