<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_put-groups-back" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="put-groups-back" name="Put groups back" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Restores the node's services: file systems, service groups, applications and the CFS primaries, as recorded by the leave.</bpmn:documentation>
    <bpmn:startEvent id="Start_PutBackRequested" name="Restore requested">
      <bpmn:outgoing>Flow_PutBackRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_PutBackRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_PutGroupsBack</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_PutGroupsBack" name="Put groups back">
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="groupMoving">${false}</camunda:inputParameter>
        </camunda:inputOutput>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_RetryJoin_PutGroupsBack</bpmn:incoming>
      <bpmn:outgoing>Flow_PutGroupsBack_GroupsAreBack</bpmn:outgoing>
      <bpmn:startEvent id="Start_PutBack" name="Restore begun">
        <bpmn:outgoing>Flow_PutBack_MountFileSystems</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:exclusiveGateway id="Gateway_MountsAgain">
        <bpmn:incoming>Flow_PutBack_MountFileSystems</bpmn:incoming>
        <bpmn:incoming>Flow_WaitForMounts_MountsAgain</bpmn:incoming>
        <bpmn:outgoing>Flow_MountsAgain_MountFileSystems</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:serviceTask id="Task_MountFileSystems" name="Mount file systems" camunda:modelerTemplate="io.quiesce.steps.mountFileSystems" camunda:modelerTemplateVersion="3" camunda:asyncBefore="true" camunda:delegateExpression="${mountFileSystems}">
        <bpmn:documentation>Brings the groups that mount file systems back to the node, and mounts what was mounted by hand, outer file systems first.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="longWait">phase</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_MountsAgain_MountFileSystems</bpmn:incoming>
        <bpmn:outgoing>Flow_MountFileSystems_MountsMoving</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_MountsMoving" name="Group moving?" default="Flow_MountFileSystems_BringGroupsBack">
        <bpmn:incoming>Flow_MountFileSystems_MountsMoving</bpmn:incoming>
        <bpmn:outgoing>Flow_MountFileSystems_BringGroupsBack</bpmn:outgoing>
        <bpmn:outgoing>Flow_MountsMoving_WaitForMounts</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:callActivity id="Call_WaitForMounts" name="Wait for service groups" camunda:modelerTemplate="io.quiesce.phases.wait-for-groups" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="wait-for-groups" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in source="groupLimit" target="drainLimit" />
          <camunda:out source="outcome" target="groupOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_MountsMoving_WaitForMounts</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitForMounts_MountsAgain</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:sequenceFlow id="Flow_MountsAgain_MountFileSystems" sourceRef="Gateway_MountsAgain" targetRef="Task_MountFileSystems" />
      <bpmn:sequenceFlow id="Flow_MountFileSystems_MountsMoving" sourceRef="Task_MountFileSystems" targetRef="Gateway_MountsMoving" />
      <bpmn:sequenceFlow id="Flow_MountsMoving_WaitForMounts" name="yes" sourceRef="Gateway_MountsMoving" targetRef="Call_WaitForMounts">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${groupMoving}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_WaitForMounts_MountsAgain" sourceRef="Call_WaitForMounts" targetRef="Gateway_MountsAgain" />
      <bpmn:exclusiveGateway id="Gateway_GroupsAgain">
        <bpmn:incoming>Flow_MountFileSystems_BringGroupsBack</bpmn:incoming>
        <bpmn:incoming>Flow_WaitForGroups_GroupsAgain</bpmn:incoming>
        <bpmn:outgoing>Flow_GroupsAgain_BringGroupsBack</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:serviceTask id="Task_BringGroupsBack" name="Bring groups back" camunda:modelerTemplate="io.quiesce.steps.bringGroupsBack" camunda:modelerTemplateVersion="3" camunda:asyncBefore="true" camunda:delegateExpression="${bringGroupsBack}">
        <bpmn:documentation>Switches back or brings online the service groups that ran on the node, children before parents, and starts the other applications.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="longWait">phase</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_GroupsAgain_BringGroupsBack</bpmn:incoming>
        <bpmn:outgoing>Flow_BringGroupsBack_GroupsMoving</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_GroupsMoving" name="Group moving?" default="Flow_BringGroupsBack_MovePrimariesBack">
        <bpmn:incoming>Flow_BringGroupsBack_GroupsMoving</bpmn:incoming>
        <bpmn:outgoing>Flow_BringGroupsBack_MovePrimariesBack</bpmn:outgoing>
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
      <bpmn:sequenceFlow id="Flow_GroupsAgain_BringGroupsBack" sourceRef="Gateway_GroupsAgain" targetRef="Task_BringGroupsBack" />
      <bpmn:sequenceFlow id="Flow_BringGroupsBack_GroupsMoving" sourceRef="Task_BringGroupsBack" targetRef="Gateway_GroupsMoving" />
      <bpmn:sequenceFlow id="Flow_GroupsMoving_WaitForGroups" name="yes" sourceRef="Gateway_GroupsMoving" targetRef="Call_WaitForGroups">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${groupMoving}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_WaitForGroups_GroupsAgain" sourceRef="Call_WaitForGroups" targetRef="Gateway_GroupsAgain" />
      <bpmn:serviceTask id="Task_MovePrimariesBack" name="Move primaries back" camunda:modelerTemplate="io.quiesce.steps.movePrimariesBack" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${movePrimariesBack}">
        <bpmn:documentation>Makes the node the CFS primary again of the file systems whose primary it was.</bpmn:documentation>
        <bpmn:incoming>Flow_BringGroupsBack_MovePrimariesBack</bpmn:incoming>
        <bpmn:outgoing>Flow_MovePrimariesBack_AllIsBack</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_AllIsBack" name="Restored">
        <bpmn:incoming>Flow_MovePrimariesBack_AllIsBack</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_PutBack_MountFileSystems" sourceRef="Start_PutBack" targetRef="Gateway_MountsAgain" />
      <bpmn:sequenceFlow id="Flow_MountFileSystems_BringGroupsBack" name="no" sourceRef="Gateway_MountsMoving" targetRef="Gateway_GroupsAgain" />
      <bpmn:sequenceFlow id="Flow_BringGroupsBack_MovePrimariesBack" name="no" sourceRef="Gateway_GroupsMoving" targetRef="Task_MovePrimariesBack" />
      <bpmn:sequenceFlow id="Flow_MovePrimariesBack_AllIsBack" sourceRef="Task_MovePrimariesBack" targetRef="End_AllIsBack" />
    </bpmn:subProcess>
    <bpmn:endEvent id="End_GroupsAreBack" name="Groups are back">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_PutGroupsBack_GroupsAreBack</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_Abandoned" name="Abandoned" attachedToRef="SubProcess_PutGroupsBack">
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
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_PutGroupsBack">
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
      <bpmn:outgoing>Flow_AfterFailure_PutBackAbandoned</bpmn:outgoing>
      <bpmn:outgoing>Flow_AfterFailure_PutBackSkipped</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_PutBackAbandoned" name="Restore abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_PutBackAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_PutBackAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:endEvent id="End_PutBackSkipped" name="Restore skipped">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=skipped" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AfterFailure_PutBackSkipped</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_PutBackRequested_RetryJoin" sourceRef="Start_PutBackRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_PutGroupsBack" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_PutGroupsBack" />
    <bpmn:sequenceFlow id="Flow_PutGroupsBack_GroupsAreBack" sourceRef="SubProcess_PutGroupsBack" targetRef="End_GroupsAreBack" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_PutBackAbandoned" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="End_PutBackAbandoned">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_PutBackSkipped" name="skip" sourceRef="Gateway_AfterFailure" targetRef="End_PutBackSkipped">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'skip'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
