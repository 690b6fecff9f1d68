<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="Definitions_ask" targetNamespace="https://quiesce.io/test">
  <bpmn:message id="Message_Drained" name="AskDrained" />
  <bpmn:process id="ask" name="Ask" isExecutable="true" camunda:historyTimeToLive="P1D">
    <bpmn:startEvent id="Start" />
    <bpmn:sequenceFlow id="Flow_Start" sourceRef="Start" targetRef="SubProcess_Drain" />
    <bpmn:subProcess id="SubProcess_Drain">
      <bpmn:startEvent id="Start_Drain" />
      <bpmn:sequenceFlow id="Flow_Decide" sourceRef="Start_Drain" targetRef="Task_Decide" />
      <bpmn:userTask id="Task_Decide" name="Decide" camunda:formRef="ask" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="decision" />
            <camunda:inputParameter name="comment" />
            <camunda:inputParameter name="hours" />
            <camunda:outputParameter name="decided">${decision}</camunda:outputParameter>
            <camunda:outputParameter name="more">${hours}</camunda:outputParameter>
          </camunda:inputOutput>
          <camunda:properties>
            <camunda:property name="choices" value="wait,destroy" />
            <camunda:property name="commentFor" value="destroy" />
            <camunda:property name="forceful" value="destroy" />
            <camunda:property name="question" value="Cut the power?" />
            <camunda:property name="cost" value="What is not written is lost." />
          </camunda:properties>
        </bpmn:extensionElements>
      </bpmn:userTask>
      <bpmn:sequenceFlow id="Flow_What" sourceRef="Task_Decide" targetRef="Gateway_What" />
      <bpmn:exclusiveGateway id="Gateway_What" default="Flow_Wait" />
      <bpmn:sequenceFlow id="Flow_Wait" sourceRef="Gateway_What" targetRef="End_Waits" />
      <bpmn:sequenceFlow id="Flow_Force" sourceRef="Gateway_What" targetRef="Task_ConfirmForce">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${decided == 'destroy'}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:userTask id="Task_ConfirmForce" name="Confirm force" camunda:candidateGroups="approver">
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="decision" />
            <camunda:inputParameter name="comment" />
          </camunda:inputOutput>
          <camunda:properties>
            <camunda:property name="choices" value="confirm,refuse" />
            <camunda:property name="closedBy" value="drained" />
          </camunda:properties>
        </bpmn:extensionElements>
      </bpmn:userTask>
      <bpmn:sequenceFlow id="Flow_Forced" sourceRef="Task_ConfirmForce" targetRef="End_Forced" />
      <bpmn:endEvent id="End_Waits" />
      <bpmn:endEvent id="End_Forced" />
    </bpmn:subProcess>
    <bpmn:boundaryEvent id="Boundary_Drained" attachedToRef="SubProcess_Drain">
      <bpmn:messageEventDefinition id="Boundary_Drained_Definition" messageRef="Message_Drained" />
    </bpmn:boundaryEvent>
    <bpmn:sequenceFlow id="Flow_Drained" sourceRef="Boundary_Drained" targetRef="Task_After" />
    <bpmn:sequenceFlow id="Flow_Decided" sourceRef="SubProcess_Drain" targetRef="Task_After" />
    <bpmn:userTask id="Task_After" name="After" />
    <bpmn:sequenceFlow id="Flow_End" sourceRef="Task_After" targetRef="End_Asked" />
    <bpmn:endEvent id="End_Asked" name="Asked" />
  </bpmn:process>
  <bpmndi:BPMNDiagram id="Diagram_ask">
    <bpmndi:BPMNPlane id="Plane_ask" bpmnElement="ask">
      <bpmndi:BPMNShape id="Start_di" bpmnElement="Start"><dc:Bounds x="160" y="142" width="36" height="36" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="SubProcess_Drain_di" bpmnElement="SubProcess_Drain" isExpanded="true"><dc:Bounds x="250" y="80" width="600" height="220" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="Start_Drain_di" bpmnElement="Start_Drain"><dc:Bounds x="290" y="142" width="36" height="36" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="Task_Decide_di" bpmnElement="Task_Decide"><dc:Bounds x="380" y="120" width="100" height="80" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="Gateway_What_di" bpmnElement="Gateway_What"><dc:Bounds x="535" y="135" width="50" height="50" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="Task_ConfirmForce_di" bpmnElement="Task_ConfirmForce"><dc:Bounds x="640" y="200" width="100" height="80" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="End_Waits_di" bpmnElement="End_Waits"><dc:Bounds x="782" y="142" width="36" height="36" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="End_Forced_di" bpmnElement="End_Forced"><dc:Bounds x="782" y="222" width="36" height="36" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="Boundary_Drained_di" bpmnElement="Boundary_Drained"><dc:Bounds x="532" y="282" width="36" height="36" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="Task_After_di" bpmnElement="Task_After"><dc:Bounds x="910" y="120" width="100" height="80" /></bpmndi:BPMNShape>
      <bpmndi:BPMNShape id="End_Asked_di" bpmnElement="End_Asked"><dc:Bounds x="1070" y="142" width="36" height="36" /></bpmndi:BPMNShape>
      <bpmndi:BPMNEdge id="Flow_Start_di" bpmnElement="Flow_Start"><di:waypoint x="196" y="160" /><di:waypoint x="250" y="160" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_Decide_di" bpmnElement="Flow_Decide"><di:waypoint x="326" y="160" /><di:waypoint x="380" y="160" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_What_di" bpmnElement="Flow_What"><di:waypoint x="480" y="160" /><di:waypoint x="535" y="160" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_Wait_di" bpmnElement="Flow_Wait"><di:waypoint x="585" y="160" /><di:waypoint x="782" y="160" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_Force_di" bpmnElement="Flow_Force"><di:waypoint x="560" y="185" /><di:waypoint x="560" y="240" /><di:waypoint x="640" y="240" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_Forced_di" bpmnElement="Flow_Forced"><di:waypoint x="740" y="240" /><di:waypoint x="782" y="240" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_Drained_di" bpmnElement="Flow_Drained"><di:waypoint x="550" y="318" /><di:waypoint x="550" y="350" /><di:waypoint x="960" y="350" /><di:waypoint x="960" y="200" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_Decided_di" bpmnElement="Flow_Decided"><di:waypoint x="850" y="160" /><di:waypoint x="910" y="160" /></bpmndi:BPMNEdge>
      <bpmndi:BPMNEdge id="Flow_End_di" bpmnElement="Flow_End"><di:waypoint x="1010" y="160" /><di:waypoint x="1070" y="160" /></bpmndi:BPMNEdge>
    </bpmndi:BPMNPlane>
  </bpmndi:BPMNDiagram>
</bpmn:definitions>
