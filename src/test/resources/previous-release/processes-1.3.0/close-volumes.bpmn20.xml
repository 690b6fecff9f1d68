<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_close-volumes" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="close-volumes" name="Close shared volumes" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D" camunda:isStartableInTasklist="false">
    <bpmn:documentation>Waits until nobody uses a shared volume of the node any more, moves the CFS primaries, unmounts, and proves on the node, volume by volume, that all are closed. Going on although somebody still uses one is the decision of one person, confirmed by another.</bpmn:documentation>
    <bpmn:startEvent id="Start_CloseRequested" name="Closing requested">
      <bpmn:outgoing>Flow_CloseRequested_RetryJoin</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:exclusiveGateway id="Gateway_RetryJoin">
      <bpmn:incoming>Flow_CloseRequested_RetryJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_RetryJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_RetryJoin_CloseVolumes</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:subProcess id="SubProcess_CloseVolumes" name="Close shared volumes">
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="groupMoving">${false}</camunda:inputParameter>
        </camunda:inputOutput>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_RetryJoin_CloseVolumes</bpmn:incoming>
      <bpmn:outgoing>Flow_CloseVolumes_ClosingAbandoned</bpmn:outgoing>
      <bpmn:startEvent id="Start_Close" name="Closing begun">
        <bpmn:outgoing>Flow_Close_DrainVolumes</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:subProcess id="SubProcess_DrainVolumes" name="Drain shared volumes">
        <bpmn:documentation>Polls until nobody uses a shared volume. Asks a person each time the drain limit is reached or no progress is seen. Polling goes on meanwhile; an open question closes when the drain ends by itself.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="drain" />
            <camunda:inputParameter name="drained">${false}</camunda:inputParameter>
            <camunda:inputParameter name="drainStuck">${false}</camunda:inputParameter>
            <camunda:inputParameter name="drainRebasedAt" />
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_Close_DrainVolumes</bpmn:incoming>
        <bpmn:outgoing>Flow_DrainVolumes_VolumeDrainOutcome</bpmn:outgoing>
        <bpmn:startEvent id="Start_Drain" name="Drain begun">
          <bpmn:outgoing>Flow_Drain_ForkDrain</bpmn:outgoing>
        </bpmn:startEvent>
        <bpmn:parallelGateway id="Gateway_ForkDrain">
          <bpmn:incoming>Flow_Drain_ForkDrain</bpmn:incoming>
          <bpmn:outgoing>Flow_ForkDrain_SampleAgain</bpmn:outgoing>
          <bpmn:outgoing>Flow_ForkDrain_WatchAgain</bpmn:outgoing>
        </bpmn:parallelGateway>
        <bpmn:exclusiveGateway id="Gateway_SampleAgain">
          <bpmn:incoming>Flow_ForkDrain_SampleAgain</bpmn:incoming>
          <bpmn:incoming>Flow_NextVolumeSample_SampleAgain</bpmn:incoming>
          <bpmn:outgoing>Flow_SampleAgain_SampleOpenVolumes</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:serviceTask id="Task_SampleOpenVolumes" name="Count open volumes" camunda:modelerTemplate="io.quiesce.steps.sampleOpenVolumes" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${sampleOpenVolumes}">
          <bpmn:documentation>Reads on the node which shared volumes are open and who holds each.</bpmn:documentation>
          <bpmn:incoming>Flow_SampleAgain_SampleOpenVolumes</bpmn:incoming>
          <bpmn:outgoing>Flow_SampleOpenVolumes_Drained</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:exclusiveGateway id="Gateway_Drained" name="None left?" default="Flow_Drained_NextVolumeSample">
          <bpmn:incoming>Flow_SampleOpenVolumes_Drained</bpmn:incoming>
          <bpmn:outgoing>Flow_Drained_NobodyUsesThem</bpmn:outgoing>
          <bpmn:outgoing>Flow_Drained_NextVolumeSample</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:intermediateCatchEvent id="Timer_NextVolumeSample" name="Next poll due">
          <bpmn:incoming>Flow_Drained_NextVolumeSample</bpmn:incoming>
          <bpmn:outgoing>Flow_NextVolumeSample_SampleAgain</bpmn:outgoing>
          <bpmn:timerEventDefinition id="Timer_NextVolumeSample_Definition">
            <bpmn:timeDuration xsi:type="bpmn:tFormalExpression">${nextSample}</bpmn:timeDuration>
          </bpmn:timerEventDefinition>
        </bpmn:intermediateCatchEvent>
        <bpmn:endEvent id="End_NobodyUsesThem" name="None is in use">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="drainOutcome=drained" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_Drained_NobodyUsesThem</bpmn:incoming>
          <bpmn:terminateEventDefinition id="End_NobodyUsesThem_Definition" />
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
          <bpmn:outgoing>Flow_AskJoin_DecideLongDrain</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:userTask id="Task_DecideLongDrain" name="Decide on long drain" camunda:modelerTemplate="io.quiesce.questions.decideOnOpenVolumes" camunda:modelerTemplateVersion="2" camunda:formRef="decide-long-drain" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
          <bpmn:documentation>A person sees who still holds which volume and says how to go on.</bpmn:documentation>
          <bpmn:extensionElements>
            <camunda:inputOutput>
              <camunda:inputParameter name="decision" />
              <camunda:inputParameter name="comment" />
              <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
              <camunda:outputParameter name="volumeDecision">${decision}</camunda:outputParameter>
            </camunda:inputOutput>
            <camunda:properties>
              <camunda:property name="questionType" value="long-wait" />
              <camunda:property name="closedBy" value="drained" />
              <camunda:property name="choices" value="wait,offline-anyway,abandon" />
              <camunda:property name="commentFor" value="offline-anyway,abandon" />
              <camunda:property name="forceful" value="offline-anyway" />
              <camunda:property name="question" value="Let the node leave although these still use shared volumes?" />
              <camunda:property name="cost" value="VCS force-unmounts the remaining file systems: processes that use them get I/O errors, and unflushed writes can be lost. A volume that stays open without VCS keeps the node from leaving until it is closed." />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_AskJoin_DecideLongDrain</bpmn:incoming>
          <bpmn:outgoing>Flow_DecideLongDrain_WhatNext</bpmn:outgoing>
        </bpmn:userTask>
        <bpmn:exclusiveGateway id="Gateway_WhatNext" name="What next?">
          <bpmn:incoming>Flow_DecideLongDrain_WhatNext</bpmn:incoming>
          <bpmn:outgoing>Flow_WhatNext_AbandonChosen</bpmn:outgoing>
          <bpmn:outgoing>Flow_WhatNext_RearmJoin</bpmn:outgoing>
          <bpmn:outgoing>Flow_WhatNext_ConfirmForce</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:serviceTask id="Task_RearmDrain" name="Reset timeout" camunda:modelerTemplate="io.quiesce.steps.rearmDrain" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${rearmDrain}">
          <bpmn:documentation>Restarts the timeout and the watch for progress.</bpmn:documentation>
          <bpmn:incoming>Flow_RearmJoin_RearmDrain</bpmn:incoming>
          <bpmn:outgoing>Flow_RearmDrain_WatchAgain</bpmn:outgoing>
        </bpmn:serviceTask>
        <bpmn:endEvent id="End_OfflineAnywayChosen" name="Offline anyway was confirmed">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="drainOutcome=offline-anyway" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_ForceConfirmed_OfflineAnywayChosen</bpmn:incoming>
          <bpmn:terminateEventDefinition id="End_OfflineAnywayChosen_Definition" />
        </bpmn:endEvent>
        <bpmn:endEvent id="End_AbandonChosen" name="Abandon was chosen">
          <bpmn:extensionElements>
            <camunda:properties>
              <camunda:property name="sets" value="drainOutcome=abandon" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_WhatNext_AbandonChosen</bpmn:incoming>
          <bpmn:terminateEventDefinition id="End_AbandonChosen_Definition" />
        </bpmn:endEvent>
        <bpmn:userTask id="Task_ConfirmForce" name="Confirm force" camunda:modelerTemplate="io.quiesce.questions.confirmForce" camunda:modelerTemplateVersion="2" camunda:formRef="confirm-force" camunda:formRefBinding="deployment" camunda:candidateGroups="approver">
          <bpmn:documentation>A second person reviews the forced action and its risk.</bpmn:documentation>
          <bpmn:extensionElements>
            <camunda:inputOutput>
              <camunda:inputParameter name="decision" />
              <camunda:inputParameter name="comment" />
              <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
              <camunda:outputParameter name="forceDecision">${decision}</camunda:outputParameter>
            </camunda:inputOutput>
            <camunda:properties>
              <camunda:property name="questionType" value="confirm-force" />
              <camunda:property name="closedBy" value="drained" />
              <camunda:property name="choices" value="confirm,refuse" />
            </camunda:properties>
          </bpmn:extensionElements>
          <bpmn:incoming>Flow_WhatNext_ConfirmForce</bpmn:incoming>
          <bpmn:outgoing>Flow_ConfirmForce_ForceConfirmed</bpmn:outgoing>
        </bpmn:userTask>
        <bpmn:exclusiveGateway id="Gateway_ForceConfirmed" name="Confirmed?" default="Flow_ForceConfirmed_RearmJoin">
          <bpmn:incoming>Flow_ConfirmForce_ForceConfirmed</bpmn:incoming>
          <bpmn:outgoing>Flow_ForceConfirmed_OfflineAnywayChosen</bpmn:outgoing>
          <bpmn:outgoing>Flow_ForceConfirmed_RearmJoin</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:exclusiveGateway id="Gateway_RearmJoin">
          <bpmn:incoming>Flow_WhatNext_RearmJoin</bpmn:incoming>
          <bpmn:incoming>Flow_ForceConfirmed_RearmJoin</bpmn:incoming>
          <bpmn:outgoing>Flow_RearmJoin_RearmDrain</bpmn:outgoing>
        </bpmn:exclusiveGateway>
        <bpmn:sequenceFlow id="Flow_Drain_ForkDrain" sourceRef="Start_Drain" targetRef="Gateway_ForkDrain" />
        <bpmn:sequenceFlow id="Flow_ForkDrain_SampleAgain" sourceRef="Gateway_ForkDrain" targetRef="Gateway_SampleAgain" />
        <bpmn:sequenceFlow id="Flow_SampleAgain_SampleOpenVolumes" sourceRef="Gateway_SampleAgain" targetRef="Task_SampleOpenVolumes" />
        <bpmn:sequenceFlow id="Flow_SampleOpenVolumes_Drained" sourceRef="Task_SampleOpenVolumes" targetRef="Gateway_Drained" />
        <bpmn:sequenceFlow id="Flow_Drained_NobodyUsesThem" name="yes" sourceRef="Gateway_Drained" targetRef="End_NobodyUsesThem">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drained}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_Drained_NextVolumeSample" name="no" sourceRef="Gateway_Drained" targetRef="Timer_NextVolumeSample" />
        <bpmn:sequenceFlow id="Flow_NextVolumeSample_SampleAgain" sourceRef="Timer_NextVolumeSample" targetRef="Gateway_SampleAgain" />
        <bpmn:sequenceFlow id="Flow_ForkDrain_WatchAgain" sourceRef="Gateway_ForkDrain" targetRef="Gateway_WatchAgain" />
        <bpmn:sequenceFlow id="Flow_WatchAgain_LimitOrStuck" sourceRef="Gateway_WatchAgain" targetRef="Gateway_LimitOrStuck" />
        <bpmn:sequenceFlow id="Flow_LimitOrStuck_DrainLimit" sourceRef="Gateway_LimitOrStuck" targetRef="Timer_DrainLimit" />
        <bpmn:sequenceFlow id="Flow_LimitOrStuck_DrainStuck" sourceRef="Gateway_LimitOrStuck" targetRef="Condition_DrainStuck" />
        <bpmn:sequenceFlow id="Flow_DrainLimit_AskJoin" sourceRef="Timer_DrainLimit" targetRef="Gateway_AskJoin" />
        <bpmn:sequenceFlow id="Flow_DrainStuck_AskJoin" sourceRef="Condition_DrainStuck" targetRef="Gateway_AskJoin" />
        <bpmn:sequenceFlow id="Flow_AskJoin_DecideLongDrain" sourceRef="Gateway_AskJoin" targetRef="Task_DecideLongDrain" />
        <bpmn:sequenceFlow id="Flow_DecideLongDrain_WhatNext" sourceRef="Task_DecideLongDrain" targetRef="Gateway_WhatNext" />
        <bpmn:sequenceFlow id="Flow_RearmDrain_WatchAgain" sourceRef="Task_RearmDrain" targetRef="Gateway_WatchAgain" />
        <bpmn:sequenceFlow id="Flow_WhatNext_AbandonChosen" name="abandon" sourceRef="Gateway_WhatNext" targetRef="End_AbandonChosen">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${volumeDecision == 'abandon'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_ConfirmForce_ForceConfirmed" sourceRef="Task_ConfirmForce" targetRef="Gateway_ForceConfirmed" />
        <bpmn:sequenceFlow id="Flow_WhatNext_RearmJoin" name="wait" sourceRef="Gateway_WhatNext" targetRef="Gateway_RearmJoin">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${volumeDecision == 'wait'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_WhatNext_ConfirmForce" name="offline-anyway" sourceRef="Gateway_WhatNext" targetRef="Task_ConfirmForce">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${volumeDecision == 'offline-anyway'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_ForceConfirmed_OfflineAnywayChosen" name="yes" sourceRef="Gateway_ForceConfirmed" targetRef="End_OfflineAnywayChosen">
          <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${forceDecision == 'confirm'}</bpmn:conditionExpression>
        </bpmn:sequenceFlow>
        <bpmn:sequenceFlow id="Flow_ForceConfirmed_RearmJoin" name="no" sourceRef="Gateway_ForceConfirmed" targetRef="Gateway_RearmJoin" />
        <bpmn:sequenceFlow id="Flow_RearmJoin_RearmDrain" sourceRef="Gateway_RearmJoin" targetRef="Task_RearmDrain" />
      </bpmn:subProcess>
      <bpmn:exclusiveGateway id="Gateway_VolumeDrainOutcome" name="Drain abandoned?" default="Flow_VolumeDrainOutcome_UnmountFileSystems">
        <bpmn:incoming>Flow_DrainVolumes_VolumeDrainOutcome</bpmn:incoming>
        <bpmn:outgoing>Flow_VolumeDrainOutcome_ClosedJoin</bpmn:outgoing>
        <bpmn:outgoing>Flow_VolumeDrainOutcome_UnmountFileSystems</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:exclusiveGateway id="Gateway_MountsAgain">
        <bpmn:incoming>Flow_VolumeDrainOutcome_UnmountFileSystems</bpmn:incoming>
        <bpmn:incoming>Flow_WaitForMounts_MountsAgain</bpmn:incoming>
        <bpmn:outgoing>Flow_MountsAgain_UnmountFileSystems</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:serviceTask id="Task_UnmountFileSystems" name="Unmount file systems" camunda:modelerTemplate="io.quiesce.steps.unmountFileSystems" camunda:modelerTemplateVersion="3" camunda:asyncBefore="true" camunda:delegateExpression="${unmountFileSystems}">
        <bpmn:documentation>Moves the CFS primaries to another member and unmounts, inner file systems first. VCS switches or stops the groups that mount file systems.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="longWait">phase</camunda:inputParameter>
          </camunda:inputOutput>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_MountsAgain_UnmountFileSystems</bpmn:incoming>
        <bpmn:outgoing>Flow_UnmountFileSystems_MountsMoving</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_MountsMoving" name="Group moving?" default="Flow_UnmountFileSystems_ProveVolumesClosed">
        <bpmn:incoming>Flow_UnmountFileSystems_MountsMoving</bpmn:incoming>
        <bpmn:outgoing>Flow_UnmountFileSystems_ProveVolumesClosed</bpmn:outgoing>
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
      <bpmn:sequenceFlow id="Flow_MountsAgain_UnmountFileSystems" sourceRef="Gateway_MountsAgain" targetRef="Task_UnmountFileSystems" />
      <bpmn:sequenceFlow id="Flow_UnmountFileSystems_MountsMoving" sourceRef="Task_UnmountFileSystems" targetRef="Gateway_MountsMoving" />
      <bpmn:sequenceFlow id="Flow_MountsMoving_WaitForMounts" name="yes" sourceRef="Gateway_MountsMoving" targetRef="Call_WaitForMounts">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${groupMoving}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_WaitForMounts_MountsAgain" sourceRef="Call_WaitForMounts" targetRef="Gateway_MountsAgain" />
      <bpmn:serviceTask id="Task_ProveVolumesClosed" name="Verify volumes are closed" camunda:modelerTemplate="io.quiesce.steps.proveVolumesClosed" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${proveVolumesClosed}">
        <bpmn:documentation>Reads every volume of every shared disk group on the node. What cannot be read is not closed.</bpmn:documentation>
        <bpmn:incoming>Flow_UnmountFileSystems_ProveVolumesClosed</bpmn:incoming>
        <bpmn:outgoing>Flow_ProveVolumesClosed_ClosedJoin</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_ClosedJoin">
        <bpmn:incoming>Flow_VolumeDrainOutcome_ClosedJoin</bpmn:incoming>
        <bpmn:incoming>Flow_ProveVolumesClosed_ClosedJoin</bpmn:incoming>
        <bpmn:outgoing>Flow_ClosedJoin_ClosingIsOver</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:endEvent id="End_ClosingIsOver" name="Closing is over">
        <bpmn:incoming>Flow_ClosedJoin_ClosingIsOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_DrainVolumes_VolumeDrainOutcome" sourceRef="SubProcess_DrainVolumes" targetRef="Gateway_VolumeDrainOutcome" />
      <bpmn:sequenceFlow id="Flow_VolumeDrainOutcome_ClosedJoin" name="yes" sourceRef="Gateway_VolumeDrainOutcome" targetRef="Gateway_ClosedJoin">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drainOutcome == 'abandon'}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_UnmountFileSystems_ProveVolumesClosed" name="no" sourceRef="Gateway_MountsMoving" targetRef="Task_ProveVolumesClosed" />
      <bpmn:sequenceFlow id="Flow_ProveVolumesClosed_ClosedJoin" sourceRef="Task_ProveVolumesClosed" targetRef="Gateway_ClosedJoin" />
      <bpmn:sequenceFlow id="Flow_ClosedJoin_ClosingIsOver" sourceRef="Gateway_ClosedJoin" targetRef="End_ClosingIsOver" />
      <bpmn:sequenceFlow id="Flow_Close_DrainVolumes" sourceRef="Start_Close" targetRef="SubProcess_DrainVolumes" />
      <bpmn:sequenceFlow id="Flow_VolumeDrainOutcome_UnmountFileSystems" name="no" sourceRef="Gateway_VolumeDrainOutcome" targetRef="Gateway_MountsAgain" />
    </bpmn:subProcess>
    <bpmn:exclusiveGateway id="Gateway_ClosingAbandoned" name="Abandoned?" default="Flow_ClosingAbandoned_VolumesAreClosed">
      <bpmn:incoming>Flow_CloseVolumes_ClosingAbandoned</bpmn:incoming>
      <bpmn:outgoing>Flow_ClosingAbandoned_VolumesAreClosed</bpmn:outgoing>
      <bpmn:outgoing>Flow_ClosingAbandoned_AbandonJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_VolumesAreClosed" name="Volumes are closed">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=done" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ClosingAbandoned_VolumesAreClosed</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:boundaryEvent id="Boundary_Abandoned" name="Abandoned" attachedToRef="SubProcess_CloseVolumes">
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
    <bpmn:boundaryEvent id="Boundary_StepFailed" name="Step failed" attachedToRef="SubProcess_CloseVolumes">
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
      <bpmn:incoming>Flow_ClosingAbandoned_AbandonJoin</bpmn:incoming>
      <bpmn:incoming>Flow_AfterFailure_AbandonJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_AbandonJoin_CloseAbandoned</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_CloseAbandoned" name="Closing abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="sets" value="outcome=abandoned" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AbandonJoin_CloseAbandoned</bpmn:incoming>
      <bpmn:escalationEventDefinition id="End_CloseAbandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:endEvent>
    <bpmn:sequenceFlow id="Flow_CloseRequested_RetryJoin" sourceRef="Start_CloseRequested" targetRef="Gateway_RetryJoin" />
    <bpmn:sequenceFlow id="Flow_RetryJoin_CloseVolumes" sourceRef="Gateway_RetryJoin" targetRef="SubProcess_CloseVolumes" />
    <bpmn:sequenceFlow id="Flow_CloseVolumes_ClosingAbandoned" sourceRef="SubProcess_CloseVolumes" targetRef="Gateway_ClosingAbandoned" />
    <bpmn:sequenceFlow id="Flow_ClosingAbandoned_VolumesAreClosed" name="no" sourceRef="Gateway_ClosingAbandoned" targetRef="End_VolumesAreClosed" />
    <bpmn:sequenceFlow id="Flow_StepFailed_ResolveFailure" sourceRef="Boundary_StepFailed" targetRef="Task_ResolveFailure" />
    <bpmn:sequenceFlow id="Flow_ResolveFailure_AfterFailure" sourceRef="Task_ResolveFailure" targetRef="Gateway_AfterFailure" />
    <bpmn:sequenceFlow id="Flow_AfterFailure_RetryJoin" name="try again" sourceRef="Gateway_AfterFailure" targetRef="Gateway_RetryJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_ClosingAbandoned_AbandonJoin" name="yes" sourceRef="Gateway_ClosingAbandoned" targetRef="Gateway_AbandonJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${drainOutcome == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AfterFailure_AbandonJoin" name="abandon" sourceRef="Gateway_AfterFailure" targetRef="Gateway_AbandonJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${failureDecision == 'abandon'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AbandonJoin_CloseAbandoned" sourceRef="Gateway_AbandonJoin" targetRef="End_CloseAbandoned" />
  </bpmn:process>
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
</bpmn:definitions>
