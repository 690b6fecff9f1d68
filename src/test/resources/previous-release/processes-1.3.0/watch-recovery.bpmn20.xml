<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_watch-recovery" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="watch-recovery" name="Watch recovery" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Monitors the resynchronisation until all mirrors are in sync: volumes, recovery logs and progress. Asks a person when it takes longer than the limit or no progress is seen; nothing is started, stopped or hurried.</bpmn:documentation>
    <bpmn:startEvent id="Start_WatchRequested" name="Watching requested">
      <bpmn:outgoing>Flow_WatchRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_WatchRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_WatchRecovery</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_WatchRecovery" name="Watch recovery">
      <bpmn:incoming>Flow_RetryJoin_WatchRecovery</bpmn:incoming>
      <bpmn:outgoing>Flow_WatchRecovery_WatchAbandoned</bpmn:outgoing>
      <bpmn:startEvent id="Start_Watch" name="Watching begun">
        <bpmn:outgoing>Flow_Watch_DrainRecovery</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:subProcess id="SubProcess_DrainRecovery" name="Wait for resync">
        <bpmn:documentation>Polls until nothing is being resynchronised. Asks a person each time the drain limit is reached or no progress is seen. Polling goes on meanwhile; an open question closes when the drain ends by itself.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="drain" />
            <camunda:inputParameter name="drained">${false}</camunda:inputParameter>
            <camunda:inputParameter name="drainStuck">${false}</camunda:inputParameter>
            <camunda:inputParameter name="drainRebasedAt" />
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Watch_DrainRecovery</bpmn:incoming>
        <bpmn:outgoing>Flow_DrainRecovery_WatchingIsOver</bpmn:outgoing>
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
          <bpmn:incoming>Flow_NextRecoverySample_SampleAgain</bpmn:incoming>
          <bpmn:outgoing>Flow_SampleAgain_SampleRecovery</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:serviceTask id="Task_SampleRecovery" name="Check resync progress" camunda:modelerTemplate="io.quiesce.steps.sampleRecovery" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${sampleRecovery}">
          <bpmn:documentation>Asks every member which volumes need resynchronisation and how far it is.</bpmn:documentation>
          <bpmn:incoming>Flow_SampleAgain_SampleRecovery</bpmn:incoming>
          <bpmn:outgoing>Flow_SampleRecovery_Drained</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:exclusiveGateway id="Gateway_Drained" name="None left?" default="Flow_Drained_NextRecoverySample">
          <bpmn:incoming>Flow_SampleRecovery_Drained</bpmn:incoming>
          <bpmn:outgoing>Flow_Drained_NothingToRecover</bpmn:outgoing>
          <bpmn:outgoing>Flow_Drained_NextRecoverySample</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:intermediateCatchEvent id="Timer_NextRecoverySample" name="Next poll due">
          <bpmn:incoming>Flow_Drained_NextRecoverySample</bpmn:incoming>
          <bpmn:outgoing>Flow_NextRecoverySample_SampleAgain</bpmn:outgoing>
          <bpmn:timerEventDefinition id="Timer_NextRecoverySample_Definition">
            <bpmn:timeDuration xsi:type="bpmn:tFormalExpression">${nextSample}</bpmn:timeDuration>
          </bpmn:timerEventDefinition>
        </bpmn:intermediateCatchEvent>
        <bpmn:endEvent id="End_NothingToRecover" name="Nothing left to recover">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="drainOutcome=drained" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_Drained_NothingToRecover</bpmn:incoming>
          <bpmn:terminateEventDefinition id="End_NothingToRecover_Definition" />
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
          <bpmn:outgoing>Flow_AskJoin_DecideLongRecovery</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:userTask id="Task_DecideLongRecovery" name="Decide on long recovery" camunda:modelerTemplate="io.quiesce.questions.decideOnLongRecovery" camunda:modelerTemplateVersion="1" camunda:formRef="decide-long-recovery" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
          <bpmn:documentation>A person sees which volumes are still being resynchronised and says how to go on.</bpmn:documentation>
          <bpmn:extensionElements>
            <camunda:inputOutput>
              <camunda:inputParameter name="decision" />
              <camunda:inputParameter name="comment" />
              <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
              <camunda:outputParameter name="recoveryDecision">${decision}</camunda:outputParameter>
            </camunda:inputOutput>
            <camunda:properties>
              <camunda:property name="questionType" value="long-wait" />
              <camunda:property name="closedBy" value="drained" />
              <camunda:property name="choices" value="wait,abandon" />
              <camunda:property name="commentFor" value="abandon" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_AskJoin_DecideLongRecovery</bpmn:incoming>
          <bpmn:outgoing>Flow_DecideLongRecovery_WhatNext</bpmn:outgoing>
        </bpmn:userTask>
        <bpmn:exclusiveGateway id="Gateway_WhatNext" name="What next?">
          <bpmn:incoming>Flow_DecideLongRecovery_WhatNext</bpmn:incoming>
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
        <bpmn:sequenceFlow id="Flow_SampleAgain_SampleRecovery" sourceRef="Gateway_SampleAgain" targetRef="Task_SampleRecovery" />
        <bpmn:sequenceFlow id="Flow_SampleRecovery_Drained" sourceRef="Task_SampleRecovery" targetRef="Gateway_Drained" />
        <bpmn:sequenceFlow id="Flow_Drained_NothingToRecover" name="yes" sourceRef="Gateway_Drained" targetRef="End_NothingToRecover">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drained}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_Drained_NextRecoverySample" name="no" sourceRef="Gateway_Drained" targetRef="Timer_NextRecoverySample" />
        <bpmn:sequenceFlow id="Flow_NextRecoverySample_SampleAgain" sourceRef="Timer_NextRecoverySample" targetRef="Gateway_SampleAgain" />
        <bpmn:sequenceFlow id="Flow_ForkDrain_WatchAgain" sourceRef="Gateway_ForkDrain" targetRef="Gateway_WatchAgain" />
        <bpmn:sequenceFlow id="Flow_WatchAgain_LimitOrStuck" sourceRef="Gateway_WatchAgain" targetRef="Gateway_LimitOrStuck" />
        <bpmn:sequenceFlow id="Flow_LimitOrStuck_DrainLimit" sourceRef="Gateway_LimitOrStuck" targetRef="Timer_DrainLimit" />
        <bpmn:sequenceFlow id="Flow_LimitOrStuck_DrainStuck" sourceRef="Gateway_LimitOrStuck" targetRef="Condition_DrainStuck" />
        <bpmn:sequenceFlow id="Flow_DrainLimit_AskJoin" sourceRef="Timer_DrainLimit" targetRef="Gateway_AskJoin" />
        <bpmn:sequenceFlow id="Flow_DrainStuck_AskJoin" sourceRef="Condition_DrainStuck" targetRef="Gateway_AskJoin" />
        <bpmn:sequenceFlow id="Flow_AskJoin_DecideLongRecovery" sourceRef="Gateway_AskJoin" targetRef="Task_DecideLongRecovery" />
        <bpmn:sequenceFlow id="Flow_DecideLongRecovery_WhatNext" sourceRef="Task_DecideLongRecovery" targetRef="Gateway_WhatNext" />
        <bpmn:sequenceFlow id="Flow_WhatNext_RearmDrain" name="wait" sourceRef="Gateway_WhatNext" targetRef="Task_RearmDrain">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${recoveryDecision == 'wait'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_RearmDrain_WatchAgain" sourceRef="Task_RearmDrain" targetRef="Gateway_WatchAgain" />
        <bpmn:sequenceFlow id="Flow_WhatNext_AbandonChosen" name="abandon" sourceRef="Gateway_WhatNext" targetRef="End_AbandonChosen">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${recoveryDecision == 'abandon'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
      </bpmn:subProcess>
      <bpmn:endEvent id="End_WatchingIsOver" name="Watching is over">
        <bpmn:incoming>Flow_DrainRecovery_WatchingIsOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_Watch_DrainRecovery" sourceRef="Start_Watch" targetRef="SubProcess_DrainRecovery" />
      <bpmn:sequenceFlow id="Flow_DrainRecovery_WatchingIsOver" sourceRef="SubProcess_DrainRecovery" targetRef="End_WatchingIsOver" />
    </bpmn:subProcess>
    <bpmn:exclusiveGateway id="Gateway_WatchAbandoned" name="Abandoned?" default="Flow_WatchAbandoned_RecoveryIsOver">
      <bpmn:incoming>Flow_WatchRecovery_WatchAbandoned</bpmn:incoming>
      <bpmn:outgoing>Flow_WatchAbandoned_RecoveryIsOver</bpmn:outgoing>
      <bpmn:outgoing>Flow_WatchAbandoned_AbandonJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_RecoveryIsOver" name="Recovery is over">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_WatchAbandoned_RecoveryIsOver</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_WatchRecovery">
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
      <bpmn:incoming>Flow_WatchAbandoned_AbandonJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_AbandonJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_AbandonJoin_WatchAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_WatchAbandoned" name="Watching abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AbandonJoin_WatchAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_WatchAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_WatchRequested_RetryJoin" sourceRef="Start_WatchRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_WatchRecovery" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_WatchRecovery" />
    <bpmn:sequenceFlow id="Flow_WatchRecovery_WatchAbandoned" sourceRef="SubProcess_WatchRecovery" targetRef="Gateway_WatchAbandoned" />
    <bpmn:sequenceFlow id="Flow_WatchAbandoned_RecoveryIsOver" name="no" sourceRef="Gateway_WatchAbandoned" targetRef="End_RecoveryIsOver" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_WatchAbandoned_AbandonJoin" name="yes" sourceRef="Gateway_WatchAbandoned" targetRef="Gateway_AbandonJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drainOutcome == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_AbandonJoin" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="Gateway_AbandonJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AbandonJoin_WatchAbandoned" sourceRef="Gateway_AbandonJoin" targetRef="End_WatchAbandoned" />
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
