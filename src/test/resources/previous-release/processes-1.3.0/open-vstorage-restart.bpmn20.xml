<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="Definitions_open-vstorage-restart" targetNamespace="http://quiesce.io/processes" exporter="Camunda Modeler" exporterVersion="5.50.0" modeler:executionPlatform="Camunda Platform" modeler:executionPlatformVersion="7.24.0">
  <bpmn:process id="open-vstorage-restart" name="Open vStorage: restart environment" isExecutable="true" camunda:versionTag="1" camunda:historyTimeToLive="P180D">
    <bpmn:documentation>Powers on the nodes that are off, and starts the virtual machines that Quiesce has stopped. The backend nodes come first, then the masters one by one in the reverse order, RabbitMQ, the extra nodes, services and vPools, and the virtual machines that ran. A person approves the plan before anything is touched.</bpmn:documentation>
    <bpmn:extensionElements>
      <camunda:properties>
        <camunda:property name="action" value="Restart {{cluster}}" />
        <camunda:property name="nodeAction" value="Start {{node}}" />
      </camunda:properties>
    </bpmn:extensionElements>
    <bpmn:startEvent id="Start_RestartRequested" name="Restart requested" camunda:formRef="open-vstorage-restart-start" camunda:formRefBinding="deployment">
      <bpmn:outgoing>Flow_RestartRequested_TakeLease</bpmn:outgoing>
    </bpmn:startEvent>
    <bpmn:serviceTask id="Task_TakeLease" name="Lock cluster" camunda:modelerTemplate="io.quiesce.steps.takeLease" camunda:modelerTemplateVersion="3" camunda:delegateExpression="${takeLease}">
      <bpmn:documentation>Validates the start form and takes the cluster lock. Refuses the start if another run holds the lock.</bpmn:documentation>
      <bpmn:incoming>Flow_RestartRequested_TakeLease</bpmn:incoming>
      <bpmn:outgoing>Flow_TakeLease_BringBack</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:subProcess id="SubProcess_BringBack" name="Bring environment back">
      <bpmn:incoming>Flow_TakeLease_BringBack</bpmn:incoming>
      <bpmn:outgoing>Flow_BringBack_WasApproved</bpmn:outgoing>
      <bpmn:startEvent id="Start_BringBack" name="Cluster locked">
        <bpmn:outgoing>Flow_BringBack_SurveyEnvironment</bpmn:outgoing>
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_SurveyEnvironment" name="Run pre-flight checks" camunda:modelerTemplate="io.quiesce.steps.surveyBeforeRestart" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${surveyBeforeRestart}">
        <bpmn:documentation>Sees what is on and off and makes the plan from the record of the last shutdown.</bpmn:documentation>
        <bpmn:incoming>Flow_BringBack_SurveyEnvironment</bpmn:incoming>
        <bpmn:outgoing>Flow_SurveyEnvironment_PlanAgainJoin</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:exclusiveGateway id="Gateway_PlanAgainJoin">
        <bpmn:incoming>Flow_SurveyEnvironment_PlanAgainJoin</bpmn:incoming>
        <bpmn:incoming>Flow_PlanHasChanged_PlanAgainJoin</bpmn:incoming>
        <bpmn:outgoing>Flow_PlanAgainJoin_ApprovePlan</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:userTask id="Task_ApprovePlan" name="Approve plan" camunda:modelerTemplate="io.quiesce.questions.approvePlan" camunda:modelerTemplateVersion="2" camunda:formRef="approve-plan" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
        <bpmn:documentation>A person reads the plan and its findings, and says yes or no.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:inputOutput>
            <camunda:inputParameter name="decision" />
            <camunda:inputParameter name="comment" />
            <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
            <camunda:outputParameter name="planDecision">${decision}</camunda:outputParameter>
          </camunda:inputOutput>
          <camunda:properties>
            <camunda:property name="questionType" value="approve-plan" />
            <camunda:property name="choices" value="approve,reject" />
            <camunda:property name="commentFor" value="reject" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PlanAgainJoin_ApprovePlan</bpmn:incoming>
        <bpmn:outgoing>Flow_ApprovePlan_PlanApproved</bpmn:outgoing>
      </bpmn:userTask>
      <bpmn:exclusiveGateway id="Gateway_PlanApproved" name="Plan approved?" default="Flow_PlanApproved_PlanNotApproved">
        <bpmn:incoming>Flow_ApprovePlan_PlanApproved</bpmn:incoming>
        <bpmn:outgoing>Flow_PlanApproved_RenewOldPlan</bpmn:outgoing>
        <bpmn:outgoing>Flow_PlanApproved_PlanNotApproved</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:serviceTask id="Task_RenewOldPlan" name="Recheck plan if old" camunda:modelerTemplate="io.quiesce.steps.renewOldPlan" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${renewOldPlan}">
        <bpmn:documentation>Repeats the pre-flight checks if the plan was old when it was approved. A fresh plan passes at once.</bpmn:documentation>
        <bpmn:incoming>Flow_PlanApproved_RenewOldPlan</bpmn:incoming>
        <bpmn:outgoing>Flow_RenewOldPlan_PowerOnBackend</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:boundaryEvent id="Boundary_PlanHasChanged" name="Plan has changed" attachedToRef="Task_RenewOldPlan">
        <bpmn:outgoing>Flow_PlanHasChanged_PlanAgainJoin</bpmn:outgoing>
        <bpmn:errorEventDefinition id="Boundary_PlanHasChanged_Definition" errorRef="Error_StepFailed" />
      </bpmn:boundaryEvent>
      <bpmn:callActivity id="Call_PowerOnBackend" name="Power on backend nodes" camunda:modelerTemplate="io.quiesce.phases.power-on-nodes.backends" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="power-on-nodes" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="${&#39;backends&#39;}" target="group" />
          <camunda:out source="outcome" target="backendOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_RenewOldPlan_PowerOnBackend</bpmn:incoming>
        <bpmn:outgoing>Flow_PowerOnBackend_PowerOnMasters</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_PowerOnMasters" name="Power on masters" camunda:modelerTemplate="io.quiesce.phases.power-on-nodes.masters" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="power-on-nodes" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="${&#39;masters&#39;}" target="group" />
          <camunda:in sourceExpression="${loopCounter}" target="position" />
          <camunda:out source="outcome" target="mastersOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PowerOnBackend_PowerOnMasters</bpmn:incoming>
        <bpmn:outgoing>Flow_PowerOnMasters_StartRabbitMq</bpmn:outgoing>
        <bpmn:multiInstanceLoopCharacteristics isSequential="true">
          <bpmn:loopCardinality xsi:type="bpmn:tFormalExpression">${masterCount}</bpmn:loopCardinality>
        </bpmn:multiInstanceLoopCharacteristics>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_StartRabbitMq" name="Start RabbitMQ" camunda:modelerTemplate="io.quiesce.phases.start-rabbitmq" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="start-rabbitmq" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="rabbitOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_PowerOnMasters_StartRabbitMq</bpmn:incoming>
        <bpmn:outgoing>Flow_StartRabbitMq_PowerOnExtras</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_PowerOnExtras" name="Power on extra nodes" camunda:modelerTemplate="io.quiesce.phases.power-on-nodes.extras" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="power-on-nodes" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="${&#39;extras&#39;}" target="group" />
          <camunda:out source="outcome" target="extrasOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_StartRabbitMq_PowerOnExtras</bpmn:incoming>
        <bpmn:outgoing>Flow_PowerOnExtras_WaitForBackend</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:serviceTask id="Task_WaitForBackend" name="Wait for backend services" camunda:modelerTemplate="io.quiesce.steps.waitForBackend" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${waitForBackend}">
        <bpmn:documentation>With the masters there, the services of the backend nodes can start. What does not start is left to the check.</bpmn:documentation>
        <bpmn:incoming>Flow_PowerOnExtras_WaitForBackend</bpmn:incoming>
        <bpmn:outgoing>Flow_WaitForBackend_CheckServices</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:callActivity id="Call_CheckServices" name="Check services and vPools" camunda:modelerTemplate="io.quiesce.phases.open-vstorage-health-check" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="open-vstorage-health-check" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="${drainLimit}" target="drainLimit" />
          <camunda:out source="outcome" target="checkOutcome" />
          <camunda:out source="servicesDecision" target="servicesDecision" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_WaitForBackend_CheckServices</bpmn:incoming>
        <bpmn:outgoing>Flow_CheckServices_ServicesChecked</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:exclusiveGateway id="Gateway_ServicesChecked" name="Services checked?" default="Flow_ServicesChecked_StartVirtualMachines">
        <bpmn:incoming>Flow_CheckServices_ServicesChecked</bpmn:incoming>
        <bpmn:outgoing>Flow_ServicesChecked_StartVirtualMachines</bpmn:outgoing>
        <bpmn:outgoing>Flow_ServicesChecked_CheckAbandoned</bpmn:outgoing>
      </bpmn:exclusiveGateway>
      <bpmn:callActivity id="Call_StartVirtualMachines" name="Start virtual machines" camunda:modelerTemplate="io.quiesce.phases.start-virtual-machines" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="start-virtual-machines" camunda:calledElementBinding="deployment">
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:out source="outcome" target="vmOutcome" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_ServicesChecked_StartVirtualMachines</bpmn:incoming>
        <bpmn:outgoing>Flow_StartVirtualMachines_AfterHook</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:callActivity id="Call_AfterHook" name="Run pending reboot.after hooks" camunda:modelerTemplate="io.quiesce.phases.run-command" camunda:modelerTemplateVersion="5" camunda:asyncBefore="true" calledElement="run-command" camunda:calledElementBinding="deployment">
        <bpmn:documentation>Only on nodes where an earlier run has sent reboot.before, and has ended before reboot.after.</bpmn:documentation>
        <bpmn:extensionElements>
          <camunda:in businessKey="#{execution.processBusinessKey}" />
          <camunda:in sourceExpression="all" target="nodes" />
          <camunda:in sourceExpression="all" target="atOnce" />
          <camunda:in sourceExpression="inventory:after" target="command" />
          <camunda:in sourceExpression="yes" target="acts" />
          <camunda:in sourceExpression="PT10M" target="within" />
          <camunda:in sourceExpression="0" target="exitCodes" />
          <camunda:in sourceExpression="ask" target="onFailure" />
          <camunda:in sourceExpression="" target="before" />
          <camunda:in sourceExpression="" target="after" />
          <camunda:in sourceExpression="" target="askOn" />
          <camunda:in sourceExpression="text" target="answer" />
          <camunda:out source="outcome" target="afterHookOutcome" />
          <camunda:out source="keptAnswer" target="" />
          <camunda:properties>
            <camunda:property name="stage" value="" />
            <camunda:property name="leaves" value="" />
            <camunda:property name="clears" value="reboot.after has not run" />
            <camunda:property name="disrupts" value="" />
            <camunda:property name="repeatAfterPatch" value="" />
            <camunda:property name="repairedBy" value="" />
            <camunda:property name="onlyWhereOpen" value="true" />
            <camunda:property name="lastByCheck" value="" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_StartVirtualMachines_AfterHook</bpmn:incoming>
        <bpmn:outgoing>Flow_AfterHook_AllPhasesAreOver</bpmn:outgoing>
      </bpmn:callActivity>
      <bpmn:endEvent id="End_AllPhasesAreOver" name="All phases are over">
        <bpmn:incoming>Flow_AfterHook_AllPhasesAreOver</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:endEvent id="End_PlanNotApproved" name="Plan not approved">
        <bpmn:incoming>Flow_PlanApproved_PlanNotApproved</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:endEvent id="End_CheckAbandoned" name="Check abandoned">
        <bpmn:incoming>Flow_ServicesChecked_CheckAbandoned</bpmn:incoming>
        <bpmn:escalationEventDefinition id="End_CheckAbandoned_Definition" escalationRef="Escalation_Abandoned" />
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_SurveyEnvironment_PlanAgainJoin" sourceRef="Task_SurveyEnvironment" targetRef="Gateway_PlanAgainJoin" />
      <bpmn:sequenceFlow id="Flow_PlanAgainJoin_ApprovePlan" sourceRef="Gateway_PlanAgainJoin" targetRef="Task_ApprovePlan" />
      <bpmn:sequenceFlow id="Flow_RenewOldPlan_PowerOnBackend" sourceRef="Task_RenewOldPlan" targetRef="Call_PowerOnBackend" />
      <bpmn:sequenceFlow id="Flow_PlanHasChanged_PlanAgainJoin" sourceRef="Boundary_PlanHasChanged" targetRef="Gateway_PlanAgainJoin" />
      <bpmn:sequenceFlow id="Flow_ApprovePlan_PlanApproved" sourceRef="Task_ApprovePlan" targetRef="Gateway_PlanApproved" />
      <bpmn:sequenceFlow id="Flow_PlanApproved_RenewOldPlan" name="yes" sourceRef="Gateway_PlanApproved" targetRef="Task_RenewOldPlan">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${planDecision == 'approve'}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_WaitForBackend_CheckServices" sourceRef="Task_WaitForBackend" targetRef="Call_CheckServices" />
      <bpmn:sequenceFlow id="Flow_CheckServices_ServicesChecked" sourceRef="Call_CheckServices" targetRef="Gateway_ServicesChecked" />
      <bpmn:sequenceFlow id="Flow_ServicesChecked_StartVirtualMachines" name="yes" sourceRef="Gateway_ServicesChecked" targetRef="Call_StartVirtualMachines" />
      <bpmn:sequenceFlow id="Flow_PlanApproved_PlanNotApproved" name="no" sourceRef="Gateway_PlanApproved" targetRef="End_PlanNotApproved" />
      <bpmn:sequenceFlow id="Flow_ServicesChecked_CheckAbandoned" name="abandoned" sourceRef="Gateway_ServicesChecked" targetRef="End_CheckAbandoned">
        <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${servicesDecision == 'abandon'}</bpmn:conditionExpression>
      </bpmn:sequenceFlow>
      <bpmn:sequenceFlow id="Flow_BringBack_SurveyEnvironment" sourceRef="Start_BringBack" targetRef="Task_SurveyEnvironment" />
      <bpmn:sequenceFlow id="Flow_PowerOnBackend_PowerOnMasters" sourceRef="Call_PowerOnBackend" targetRef="Call_PowerOnMasters" />
      <bpmn:sequenceFlow id="Flow_PowerOnMasters_StartRabbitMq" sourceRef="Call_PowerOnMasters" targetRef="Call_StartRabbitMq" />
      <bpmn:sequenceFlow id="Flow_StartRabbitMq_PowerOnExtras" sourceRef="Call_StartRabbitMq" targetRef="Call_PowerOnExtras" />
      <bpmn:sequenceFlow id="Flow_PowerOnExtras_WaitForBackend" sourceRef="Call_PowerOnExtras" targetRef="Task_WaitForBackend" />
      <bpmn:sequenceFlow id="Flow_StartVirtualMachines_AfterHook" sourceRef="Call_StartVirtualMachines" targetRef="Call_AfterHook" />
      <bpmn:sequenceFlow id="Flow_AfterHook_AllPhasesAreOver" sourceRef="Call_AfterHook" targetRef="End_AllPhasesAreOver" />
    </bpmn:subProcess>
    <bpmn:boundaryEvent id="Boundary_Abandoned" name="Abandoned" attachedToRef="SubProcess_BringBack">
      <bpmn:outgoing>Flow_Abandoned_CleanUp</bpmn:outgoing>
      <bpmn:escalationEventDefinition id="Boundary_Abandoned_Definition" escalationRef="Escalation_Abandoned" />
    </bpmn:boundaryEvent>
    <bpmn:exclusiveGateway id="Gateway_WasApproved" name="Was it approved?" default="Flow_WasApproved_PlanWasRejected">
      <bpmn:incoming>Flow_BringBack_WasApproved</bpmn:incoming>
      <bpmn:outgoing>Flow_WasApproved_CompareAgainJoin</bpmn:outgoing>
      <bpmn:outgoing>Flow_WasApproved_PlanWasRejected</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_PlanWasRejected" name="Plan was rejected">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
          <camunda:property name="next" value="open-vstorage-restart" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_WasApproved_PlanWasRejected</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:exclusiveGateway id="Gateway_CompareAgainJoin">
      <bpmn:incoming>Flow_CheckServicesAgain_CompareAgainJoin</bpmn:incoming>
      <bpmn:incoming>Flow_WasApproved_CompareAgainJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_CompareAgainJoin_CompareWithBefore</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:serviceTask id="Task_CompareWithBefore" name="Compare with before" camunda:modelerTemplate="io.quiesce.steps.compareWithBefore" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${compareWithBefore}">
      <bpmn:documentation>Checks every node once more and compares what runs with what ran before the shutdown.</bpmn:documentation>
      <bpmn:incoming>Flow_CompareAgainJoin_CompareWithBefore</bpmn:incoming>
      <bpmn:outgoing>Flow_CompareWithBefore_AnythingDiffers</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:exclusiveGateway id="Gateway_AnythingDiffers" name="Anything different?" default="Flow_AnythingDiffers_AllHealthy">
      <bpmn:incoming>Flow_CompareWithBefore_AnythingDiffers</bpmn:incoming>
      <bpmn:outgoing>Flow_AnythingDiffers_AllHealthy</bpmn:outgoing>
      <bpmn:outgoing>Flow_AnythingDiffers_ReviewDifferences</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:exclusiveGateway id="Gateway_AllHealthy" name="All healthy?" default="Flow_AllHealthy_OpenIssuesJoin">
      <bpmn:incoming>Flow_AnythingDiffers_AllHealthy</bpmn:incoming>
      <bpmn:outgoing>Flow_AllHealthy_EnvironmentIsBack</bpmn:outgoing>
      <bpmn:outgoing>Flow_AllHealthy_OpenIssuesJoin</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_EnvironmentIsBack" name="Environment is back">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="good" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AllHealthy_EnvironmentIsBack</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:userTask id="Task_ReviewDifferences" name="Review differences" camunda:modelerTemplate="io.quiesce.questions.reviewDifferences" camunda:modelerTemplateVersion="1" camunda:formRef="review-differences" camunda:formRefBinding="deployment" camunda:candidateGroups="operator,approver">
      <bpmn:documentation>A person sees what differs from before, and has it checked again or accepts it.</bpmn:documentation>
      <bpmn:extensionElements>
        <camunda:inputOutput>
          <camunda:inputParameter name="decision" />
          <camunda:inputParameter name="comment" />
          <camunda:inputParameter name="cluster">${execution.processBusinessKey}</camunda:inputParameter>
          <camunda:outputParameter name="differencesDecision">${decision}</camunda:outputParameter>
        </camunda:inputOutput>
        <camunda:properties>
          <camunda:property name="questionType" value="review-differences" />
          <camunda:property name="choices" value="retry,accept" />
          <camunda:property name="commentFor" value="accept" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_AnythingDiffers_ReviewDifferences</bpmn:incoming>
      <bpmn:outgoing>Flow_ReviewDifferences_CheckAgain</bpmn:outgoing>
    </bpmn:userTask>
    <bpmn:exclusiveGateway id="Gateway_CheckAgain" name="Check again?" default="Flow_CheckAgain_OpenIssuesJoin">
      <bpmn:incoming>Flow_ReviewDifferences_CheckAgain</bpmn:incoming>
      <bpmn:outgoing>Flow_CheckAgain_OpenIssuesJoin</bpmn:outgoing>
      <bpmn:outgoing>Flow_CheckAgain_CheckServicesAgain</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:callActivity id="Call_CheckServicesAgain" name="Check services again" camunda:modelerTemplate="io.quiesce.phases.open-vstorage-health-check" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" calledElement="open-vstorage-health-check" camunda:calledElementBinding="deployment">
      <bpmn:extensionElements>
        <camunda:in businessKey="#{execution.processBusinessKey}" />
        <camunda:in sourceExpression="${drainLimit}" target="drainLimit" />
        <camunda:out source="outcome" target="checkOutcome" />
        <camunda:out source="servicesDecision" target="servicesDecision" />
        <camunda:properties>
          <camunda:property name="stage" value="" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_CheckAgain_CheckServicesAgain</bpmn:incoming>
      <bpmn:outgoing>Flow_CheckServicesAgain_CompareAgainJoin</bpmn:outgoing>
    </bpmn:callActivity>
    <bpmn:exclusiveGateway id="Gateway_OpenIssuesJoin">
      <bpmn:incoming>Flow_AllHealthy_OpenIssuesJoin</bpmn:incoming>
      <bpmn:incoming>Flow_CheckAgain_OpenIssuesJoin</bpmn:incoming>
      <bpmn:outgoing>Flow_OpenIssuesJoin_EnvironmentIsBackWithOpenIssues</bpmn:outgoing>
    </bpmn:exclusiveGateway>
    <bpmn:endEvent id="End_EnvironmentIsBackWithOpenIssues" name="Environment is back with open issues">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="remarks" />
          <camunda:property name="next" value="open-vstorage-health-check" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_OpenIssuesJoin_EnvironmentIsBackWithOpenIssues</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:serviceTask id="Task_CleanUp" name="Clean up" camunda:modelerTemplate="io.quiesce.steps.cleanUpRun" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${cleanUpRun}">
      <bpmn:documentation>Removes what the run created on the nodes: files of probes, job directories.</bpmn:documentation>
      <bpmn:incoming>Flow_Abandoned_CleanUp</bpmn:incoming>
      <bpmn:outgoing>Flow_CleanUp_ReportNodeStates</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:serviceTask id="Task_ReportNodeStates" name="Record state of nodes" camunda:modelerTemplate="io.quiesce.steps.reportNodeStates" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${reportNodeStates}">
      <bpmn:documentation>Says of each node what state it is in now.</bpmn:documentation>
      <bpmn:incoming>Flow_CleanUp_ReportNodeStates</bpmn:incoming>
      <bpmn:outgoing>Flow_ReportNodeStates_RestartWasAbandoned</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:endEvent id="End_RestartWasAbandoned" name="Restart was abandoned">
      <bpmn:extensionElements>
        <camunda:properties>
          <camunda:property name="result" value="bad" />
          <camunda:property name="next" value="open-vstorage-restart" />
        </camunda:properties>
      </bpmn:extensionElements>
      <bpmn:incoming>Flow_ReportNodeStates_RestartWasAbandoned</bpmn:incoming>
    </bpmn:endEvent>
    <bpmn:subProcess id="EventSubProcess_Abort" name="Abort" triggeredByEvent="true">
      <bpmn:startEvent id="Start_AbortRequested" name="Abort requested">
        <bpmn:outgoing>Flow_AbortRequested_CleanUpAfterAbort</bpmn:outgoing>
        <bpmn:messageEventDefinition id="Start_AbortRequested_Definition" messageRef="Message_Abort" />
      </bpmn:startEvent>
      <bpmn:serviceTask id="Task_CleanUpAfterAbort" name="Clean up" camunda:modelerTemplate="io.quiesce.steps.cleanUpRun" camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${cleanUpRun}">
        <bpmn:documentation>Stops remote work and removes what the run created on the nodes.</bpmn:documentation>
        <bpmn:incoming>Flow_AbortRequested_CleanUpAfterAbort</bpmn:incoming>
        <bpmn:outgoing>Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:serviceTask id="Task_ReportNodeStatesAfterAbort" name="Record state of nodes" camunda:modelerTemplate="io.quiesce.steps.reportNodeStates" camunda:modelerTemplateVersion="2" camunda:asyncBefore="true" camunda:delegateExpression="${reportNodeStates}">
        <bpmn:documentation>Says of each node what state it is in now.</bpmn:documentation>
        <bpmn:incoming>Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort</bpmn:incoming>
        <bpmn:outgoing>Flow_ReportNodeStatesAfterAbort_RestartWasAborted</bpmn:outgoing>
      </bpmn:serviceTask>
      <bpmn:endEvent id="End_RestartWasAborted" name="Restart was aborted">
        <bpmn:extensionElements>
          <camunda:properties>
            <camunda:property name="result" value="bad" />
            <camunda:property name="next" value="open-vstorage-restart" />
            <camunda:property name="sets" value="outcome=End_RestartWasAborted" />
          </camunda:properties>
        </bpmn:extensionElements>
        <bpmn:incoming>Flow_ReportNodeStatesAfterAbort_RestartWasAborted</bpmn:incoming>
      </bpmn:endEvent>
      <bpmn:sequenceFlow id="Flow_AbortRequested_CleanUpAfterAbort" sourceRef="Start_AbortRequested" targetRef="Task_CleanUpAfterAbort" />
      <bpmn:sequenceFlow id="Flow_CleanUpAfterAbort_ReportNodeStatesAfterAbort" sourceRef="Task_CleanUpAfterAbort" targetRef="Task_ReportNodeStatesAfterAbort" />
      <bpmn:sequenceFlow id="Flow_ReportNodeStatesAfterAbort_RestartWasAborted" sourceRef="Task_ReportNodeStatesAfterAbort" targetRef="End_RestartWasAborted" />
    </bpmn:subProcess>
    <bpmn:sequenceFlow id="Flow_RestartRequested_TakeLease" sourceRef="Start_RestartRequested" targetRef="Task_TakeLease" />
    <bpmn:sequenceFlow id="Flow_CompareAgainJoin_CompareWithBefore" sourceRef="Gateway_CompareAgainJoin" targetRef="Task_CompareWithBefore" />
    <bpmn:sequenceFlow id="Flow_CompareWithBefore_AnythingDiffers" sourceRef="Task_CompareWithBefore" targetRef="Gateway_AnythingDiffers" />
    <bpmn:sequenceFlow id="Flow_AnythingDiffers_AllHealthy" name="no" sourceRef="Gateway_AnythingDiffers" targetRef="Gateway_AllHealthy" />
    <bpmn:sequenceFlow id="Flow_AnythingDiffers_ReviewDifferences" name="yes" sourceRef="Gateway_AnythingDiffers" targetRef="Task_ReviewDifferences">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${differs}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AllHealthy_EnvironmentIsBack" name="yes" sourceRef="Gateway_AllHealthy" targetRef="End_EnvironmentIsBack">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${checkOutcome == 'End_ServicesAndVPoolsAreHealthy'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_AllHealthy_OpenIssuesJoin" name="no" sourceRef="Gateway_AllHealthy" targetRef="Gateway_OpenIssuesJoin" />
    <bpmn:sequenceFlow id="Flow_ReviewDifferences_CheckAgain" sourceRef="Task_ReviewDifferences" targetRef="Gateway_CheckAgain" />
    <bpmn:sequenceFlow id="Flow_CheckAgain_OpenIssuesJoin" name="no" sourceRef="Gateway_CheckAgain" targetRef="Gateway_OpenIssuesJoin" />
    <bpmn:sequenceFlow id="Flow_OpenIssuesJoin_EnvironmentIsBackWithOpenIssues" sourceRef="Gateway_OpenIssuesJoin" targetRef="End_EnvironmentIsBackWithOpenIssues" />
    <bpmn:sequenceFlow id="Flow_CheckAgain_CheckServicesAgain" name="yes" sourceRef="Gateway_CheckAgain" targetRef="Call_CheckServicesAgain">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${differencesDecision == 'retry'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_CheckServicesAgain_CompareAgainJoin" sourceRef="Call_CheckServicesAgain" targetRef="Gateway_CompareAgainJoin" />
    <bpmn:sequenceFlow id="Flow_CleanUp_ReportNodeStates" sourceRef="Task_CleanUp" targetRef="Task_ReportNodeStates" />
    <bpmn:sequenceFlow id="Flow_ReportNodeStates_RestartWasAbandoned" sourceRef="Task_ReportNodeStates" targetRef="End_RestartWasAbandoned" />
    <bpmn:sequenceFlow id="Flow_TakeLease_BringBack" sourceRef="Task_TakeLease" targetRef="SubProcess_BringBack" />
    <bpmn:sequenceFlow id="Flow_BringBack_WasApproved" sourceRef="SubProcess_BringBack" targetRef="Gateway_WasApproved" />
    <bpmn:sequenceFlow id="Flow_WasApproved_CompareAgainJoin" name="yes" sourceRef="Gateway_WasApproved" targetRef="Gateway_CompareAgainJoin">
      <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${planDecision == 'approve'}</bpmn:conditionExpression>
    </bpmn:sequenceFlow>
    <bpmn:sequenceFlow id="Flow_WasApproved_PlanWasRejected" name="no" sourceRef="Gateway_WasApproved" targetRef="End_PlanWasRejected" />
    <bpmn:sequenceFlow id="Flow_Abandoned_CleanUp" sourceRef="Boundary_Abandoned" targetRef="Task_CleanUp" />
  </bpmn:process>
  <bpmn:message id="Message_Abort" name="Abort" />
  <bpmn:escalation id="Escalation_Abandoned" name="Abandoned" escalationCode="Abandoned" />
  <bpmn:error id="Error_StepFailed" name="StepFailed" errorCode="StepFailed" />
</bpmn:definitions>
