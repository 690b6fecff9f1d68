<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_wait-for-groups" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="wait-for-groups" name="Wait for service groups" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Waits while VCS starts or stops a service group that the run moves. Asks a person when that takes longer than the limit, or shows no progress. It changes nothing. The caller then repeats its step, which checks where the group runs.</bpmn:documentation>
    <bpmn:startEvent id="Start_WaitRequested" name="Waiting requested">
      <bpmn:outgoing>Flow_WaitRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_WaitRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_WaitForGroups</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_WaitForGroups" name="Wait for service groups">
      <bpmn:incoming>Flow_RetryJoin_WaitForGroups</bpmn:incoming>
      <bpmn:outgoing>Flow_WaitForGroups_WaitAbandoned</bpmn:outgoing>
      <bpmn:startEvent id="Start_Wait" name="Waiting begun">
        <bpmn:outgoing>Flow_Wait_DrainGroups</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:subProcess id="SubProcess_DrainGroups" name="Wait for VCS">
        <bpmn:documentation>Polls until no service group of the run is starting or stopping. Asks a person each time the drain limit is reached or no progress is seen. Polling goes on meanwhile; an open question closes when the drain ends by itself.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="drain" />
            <camunda:inputParameter name="drained">${false}</camunda:inputParameter>
            <camunda:inputParameter name="drainStuck">${false}</camunda:inputParameter>
            <camunda:inputParameter name="drainRebasedAt" />
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Wait_DrainGroups</bpmn:incoming>
        <bpmn:outgoing>Flow_DrainGroups_WaitingIsOver</bpmn:outgoing>
        <bpmn:startEvent id="Start_Drain" name="Polling begun">
          <bpmn:outgoing>Flow_Drain_ForkDrain</bpmn:outgoing>
        </bpmn:startEvent>
        <bpmn:parallelGateway id="Gateway_ForkDrain">
          <bpmn:incoming>Flow_Drain_ForkDrain</bpmn:incoming>
          <bpmn:outgoing>Flow_ForkDrain_SampleAgain</bpmn:outgoing>
          <bpmn:outgoing>Flow_ForkDrain_WatchAgain</bpmn:outgoing>
        </bpmn:parallelGateway>
        <bpmn:exclusiveGateway id="Gateway_SampleAgain">
          <bpmn:incoming>Flow_ForkDrain_SampleAgain</bpmn:incoming>
          <bpmn:incoming>Flow_NextGroupSample_SampleAgain</bpmn:incoming>
          <bpmn:outgoing>Flow_SampleAgain_SampleServiceGroups</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:serviceTask id="Task_SampleServiceGroups" name="Check service groups" camunda:modelerTemplate="io.quiesce.steps.sampleServiceGroups" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${sampleServiceGroups}">
          <bpmn:documentation>Reads which service groups are starting or stopping, and where.</bpmn:documentation>
          <bpmn:incoming>Flow_SampleAgain_SampleServiceGroups</bpmn:incoming>
          <bpmn:outgoing>Flow_SampleServiceGroups_Drained</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:exclusiveGateway id="Gateway_Drained" name="None left?" default="Flow_Drained_NextGroupSample">
          <bpmn:incoming>Flow_SampleServiceGroups_Drained</bpmn:incoming>
          <bpmn:outgoing>Flow_Drained_NoGroupMoves</bpmn:outgoing>
          <bpmn:outgoing>Flow_Drained_NextGroupSample</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:intermediateCatchEvent id="Timer_NextGroupSample" name="Next poll due">
          <bpmn:incoming>Flow_Drained_NextGroupSample</bpmn:incoming>
          <bpmn:outgoing>Flow_NextGroupSample_SampleAgain</bpmn:outgoing>
          <bpmn:timerEventDefinition id="Timer_NextGroupSample_Definition">
            <bpmn:timeDuration xsi:type="bpmn:tFormalExpression">${nextSample}</bpmn:timeDuration>
          </bpmn:timerEventDefinition>
        </bpmn:intermediateCatchEvent>
        <bpmn:endEvent id="End_NoGroupMoves" name="No group is in transition">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="drainOutcome=drained" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_Drained_NoGroupMoves</bpmn:incoming>
          <bpmn:terminateEventDefinition id="End_NoGroupMoves_Definition" />
        </bpmn:endEvent>
        <bpmn:exclusiveGateway id="Gateway_WatchAgain">
          <bpmn:incoming>Flow_ForkDrain_WatchAgain</bpmn:incoming>
          <bpmn:incoming>Flow_RearmDrain_WatchAgain</bpmn:incoming>
          <bpmn:outgoing>Flow_WatchAgain_LimitOrStuck</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:eventBasedGateway id="Gateway_LimitOrStuck" name="What comes first?">
          <bpmn:incoming>Flow_WatchAgain_LimitOrStuck</bpmn:incoming>
          <bpmn:outgoing>Flow_LimitOrStuck_DrainLimit</bpmn:outgoing>
          <bpmn:outgoing>Flow_LimitOrStuck_DrainStuck</bpmn:outgoing>
        </bpmn:eventBasedGateway>
        <bpmn:intermediateCatchEvent id="Timer_DrainLimit" name="Timeout reached">
          <bpmn:incoming>Flow_LimitOrStuck_DrainLimit</bpmn:incoming>
          <bpmn:outgoing>Flow_DrainLimit_AskJoin</bpmn:outgoing>
          <bpmn:timerEventDefinition id="Timer_DrainLimit_Definition">
            <bpmn:timeDuration xsi:type="bpmn:tFormalExpression">${drainLimit}</bpmn:timeDuration>
          </bpmn:timerEventDefinition>
        </bpmn:intermediateCatchEvent>
        <bpmn:intermediateCatchEvent id="Condition_DrainStuck" name="No progress seen">
          <bpmn:incoming>Flow_LimitOrStuck_DrainStuck</bpmn:incoming>
          <bpmn:outgoing>Flow_DrainStuck_AskJoin</bpmn:outgoing>
          <bpmn:conditionalEventDefinition id="Condition_DrainStuck_Definition" camunda:variableName="drainStuck">
            <bpmn:condition xsi:type="bpmn:tFormalExpression">${drainStuck}</bpmn:condition>
          </bpmn:conditionalEventDefinition>
        </bpmn:intermediateCatchEvent>
        <bpmn:exclusiveGateway id="Gateway_AskJoin">
          <bpmn:incoming>Flow_DrainLimit_AskJoin</bpmn:incoming>
          <bpmn:incoming>Flow_DrainStuck_AskJoin</bpmn:incoming>
          <bpmn:outgoing>Flow_AskJoin_DecideLongMove</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:userTask id="Task_DecideLongMove" name="Decide on slow service group" camunda:modelerTemplate="io.quiesce.questions.decideOnSlowGroup" camunda:modelerTemplateVersion="1" camunda:formRef="decide-long-move" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
          <bpmn:documentation>A person sees which service group is still starting or stopping, and says how to go on.</bpmn:documentation>
          <bpmn:extensionElements>
            <camunda:inputOutput>
              <camunda:inputParameter name="decision" />
              <camunda:inputParameter name="comment" />
              <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
              <camunda:outputParameter name="groupDecision">${decision}</camunda:outputParameter>
            </camunda:inputOutput>
            <camunda:properties>
              <camunda:property name="questionType" value="long-wait" />
              <camunda:property name="closedBy" value="drained" />
              <camunda:property name="choices" value="wait,abandon" />
              <camunda:property name="commentFor" value="abandon" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_AskJoin_DecideLongMove</bpmn:incoming>
          <bpmn:outgoing>Flow_DecideLongMove_WhatNext</bpmn:outgoing>
        </bpmn:userTask>
        <bpmn:exclusiveGateway id="Gateway_WhatNext" name="What next?">
          <bpmn:incoming>Flow_DecideLongMove_WhatNext</bpmn:incoming>
          <bpmn:outgoing>Flow_WhatNext_RearmDrain</bpmn:outgoing>
          <bpmn:outgoing>Flow_WhatNext_AbandonChosen</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:serviceTask id="Task_RearmDrain" name="Reset timeout" camunda:modelerTemplate="io.quiesce.steps.rearmDrain" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${rearmDrain}">
          <bpmn:documentation>Restarts the timeout and the watch for progress.</bpmn:documentation>
          <bpmn:incoming>Flow_WhatNext_RearmDrain</bpmn:incoming>
          <bpmn:outgoing>Flow_RearmDrain_WatchAgain</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:endEvent id="End_AbandonChosen" name="Abandon was chosen">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="drainOutcome=abandon" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_WhatNext_AbandonChosen</bpmn:incoming>
          <bpmn:terminateEventDefinition id="End_AbandonChosen_Definition" />
        </bpmn:endEvent>
        <bpmn:sequenceFlow id="Flow_Drain_ForkDrain" sourceRef="Start_Drain" targetRef="Gateway_ForkDrain" />
        <bpmn:sequenceFlow id="Flow_ForkDrain_SampleAgain" sourceRef="Gateway_ForkDrain" targetRef="Gateway_SampleAgain" />
        <bpmn:sequenceFlow id="Flow_SampleAgain_SampleServiceGroups" sourceRef="Gateway_SampleAgain" targetRef="Task_SampleServiceGroups" />
        <bpmn:sequenceFlow id="Flow_SampleServiceGroups_Drained" sourceRef="Task_SampleServiceGroups" targetRef="Gateway_Drained" />
        <bpmn:sequenceFlow id="Flow_Drained_NoGroupMoves" name="yes" sourceRef="Gateway_Drained" targetRef="End_NoGroupMoves">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drained}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_Drained_NextGroupSample" name="no" sourceRef="Gateway_Drained" targetRef="Timer_NextGroupSample" />
        <bpmn:sequenceFlow id="Flow_NextGroupSample_SampleAgain" sourceRef="Timer_NextGroupSample" targetRef="Gateway_SampleAgain" />
        <bpmn:sequenceFlow id="Flow_ForkDrain_WatchAgain" sourceRef="Gateway_ForkDrain" targetRef="Gateway_WatchAgain" />
        <bpmn:sequenceFlow id="Flow_WatchAgain_LimitOrStuck" sourceRef="Gateway_WatchAgain" targetRef="Gateway_LimitOrStuck" />
        <bpmn:sequenceFlow id="Flow_LimitOrStuck_DrainLimit" sourceRef="Gateway_LimitOrStuck" targetRef="Timer_DrainLimit" />
        <bpmn:sequenceFlow id="Flow_LimitOrStuck_DrainStuck" sourceRef="Gateway_LimitOrStuck" targetRef="Condition_DrainStuck" />
        <bpmn:sequenceFlow id="Flow_DrainLimit_AskJoin" sourceRef="Timer_DrainLimit" targetRef="Gateway_AskJoin" />
        <bpmn:sequenceFlow id="Flow_DrainStuck_AskJoin" sourceRef="Condition_DrainStuck" targetRef="Gateway_AskJoin" />
        <bpmn:sequenceFlow id="Flow_AskJoin_DecideLongMove" sourceRef="Gateway_AskJoin" targetRef="Task_DecideLongMove" />
        <bpmn:sequenceFlow id="Flow_DecideLongMove_WhatNext" sourceRef="Task_DecideLongMove" targetRef="Gateway_WhatNext" />
        <bpmn:sequenceFlow id="Flow_WhatNext_RearmDrain" name="wait" sourceRef="Gateway_WhatNext" targetRef="Task_RearmDrain">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${groupDecision == 'wait'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_RearmDrain_WatchAgain" sourceRef="Task_RearmDrain" targetRef="Gateway_WatchAgain" />
        <bpmn:sequenceFlow id="Flow_WhatNext_AbandonChosen" name="abandon" sourceRef="Gateway_WhatNext" targetRef="End_AbandonChosen">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${groupDecision == 'abandon'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
      </bpmn:subProcess>
      <bpmn:endEvent id="End_WaitingIsOver" name="Waiting is over">
        <bpmn:incoming>Flow_DrainGroups_WaitingIsOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Wait_DrainGroups" sourceRef="Start_Wait" targetRef="SubProcess_DrainGroups" />
      <bpmn:sequenceFlow id="Flow_DrainGroups_WaitingIsOver" sourceRef="SubProcess_DrainGroups" targetRef="End_WaitingIsOver" />
    </bpmn:subProcess>
    <bpmn:exclusiveGateway id="Gateway_WaitAbandoned" name="Abandoned?" default="Flow_WaitAbandoned_GroupsHaveSettled">
      <bpmn:incoming>Flow_WaitForGroups_WaitAbandoned</bpmn:incoming>
      <bpmn:outgoing>Flow_WaitAbandoned_GroupsHaveSettled</bpmn:outgoing>
      <bpmn:outgoing>Flow_WaitAbandoned_AbandonJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_GroupsHaveSettled" name="Groups have settled">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_WaitAbandoned_GroupsHaveSettled</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_WaitForGroups">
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
      <bpmn:outgoing>Flow_AfterFailure_AbandonJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:exclusiveGateway id="Gateway_AbandonJoin">
      <bpmn:incoming>Flow_WaitAbandoned_AbandonJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_AbandonJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_AbandonJoin_WaitAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_WaitAbandoned" name="Waiting abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AbandonJoin_WaitAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_WaitAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_WaitRequested_RetryJoin" sourceRef="Start_WaitRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_WaitForGroups" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_WaitForGroups" />
    <bpmn:sequenceFlow id="Flow_WaitForGroups_WaitAbandoned" sourceRef="SubProcess_WaitForGroups" targetRef="Gateway_WaitAbandoned" />
    <bpmn:sequenceFlow id="Flow_WaitAbandoned_GroupsHaveSettled" name="no" sourceRef="Gateway_WaitAbandoned" targetRef="End_GroupsHaveSettled" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_WaitAbandoned_AbandonJoin" name="yes" sourceRef="Gateway_WaitAbandoned" targetRef="Gateway_AbandonJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drainOutcome == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_AbandonJoin" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="Gateway_AbandonJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AbandonJoin_WaitAbandoned" sourceRef="Gateway_AbandonJoin" targetRef="End_WaitAbandoned" />
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
