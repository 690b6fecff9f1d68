package io.quiesce.runbooks.rules.model;

import java.util.Map;
import java.util.Set;

/**
 * The XML elements and attributes that a diagram may have. The rules and the engine's parser share these lists.
 *
 * <p>The engine reads two vocabularies: BPMN and Camunda's extensions. Of these, only what is listed is allowed. It
 * ignores all other namespaces, such as those of the layout, of colours and of other modelling tools.
 */
public final class AllowedMarkup {

    private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";

    /** The engine also reads its extensions under the namespaces of its predecessors. */
    private static final Set<String> CAMUNDA =
            Set.of("http://camunda.org/schema/1.0/bpmn", "http://activiti.org/bpmn", "http://www.camunda.com/fox");

    private static final Set<String> BPMN_ELEMENTS = words("""
            definitions process documentation extensionElements message signal error escalation itemDefinition
            collaboration participant participantMultiplicity messageFlow laneSet lane childLaneSet flowNodeRef
            category categoryValue categoryValueRef group textAnnotation text association
            dataObject dataObjectReference dataStore dataStoreReference dataState property sourceRef targetRef
            dataInputAssociation dataOutputAssociation ioSpecification dataInput dataOutput inputSet outputSet
            dataInputRefs dataOutputRefs inputSetRefs outputSetRefs
            task manualTask userTask serviceTask receiveTask callActivity subProcess transaction adHocSubProcess
            humanPerformer potentialOwner performer resource resourceRef resourceAssignmentExpression formalExpression
            multiInstanceLoopCharacteristics loopCardinality completionCondition loopDataInputRef inputDataItem
            standardLoopCharacteristics loopCondition
            exclusiveGateway parallelGateway inclusiveGateway eventBasedGateway complexGateway
            sequenceFlow incoming outgoing conditionExpression
            startEvent endEvent intermediateCatchEvent intermediateThrowEvent boundaryEvent
            messageEventDefinition signalEventDefinition errorEventDefinition escalationEventDefinition
            timerEventDefinition timeDate timeDuration timeCycle conditionalEventDefinition condition
            linkEventDefinition source target terminateEventDefinition compensateEventDefinition
            cancelEventDefinition""");

    private static final Set<String> CAMUNDA_ELEMENTS = words("""
            properties property inputOutput inputParameter outputParameter list value map entry in out
            failedJobRetryTimeCycle potentialStarter formData formField validation constraint""");

    private static final Set<String> CAMUNDA_ATTRIBUTES_ANYWHERE = words("""
            modelerTemplate modelerTemplateVersion modelerTemplateIcon diagramRelationId
            async asyncBefore asyncAfter exclusive jobPriority""");

    private static final String FORM = "formRef formRefBinding formRefVersion formKey ";

    private static final Map<String, Set<String>> CAMUNDA_ATTRIBUTES = Map.of(
            "process",
            words("versionTag historyTimeToLive isStartableInTasklist candidateStarterGroups candidateStarterUsers"
                    + " taskPriority"),
            "startEvent",
            words(FORM + "initiator"),
            "userTask",
            words(FORM + "assignee candidateUsers candidateGroups dueDate followUpDate priority"),
            "serviceTask",
            words("delegateExpression taskPriority"),
            "callActivity",
            words("calledElementBinding calledElementVersion calledElementVersionTag calledElementTenantId"),
            "multiInstanceLoopCharacteristics",
            words("collection elementVariable"),
            "error",
            words("errorMessage"),
            "errorEventDefinition",
            words("errorCodeVariable errorMessageVariable"),
            "escalationEventDefinition",
            words("escalationCodeVariable"),
            "conditionalEventDefinition",
            words("variableName variableEvents"));

    private AllowedMarkup() {}

    static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    public static boolean isBpmn(String namespace) {
        return namespace.equals(BPMN);
    }

    /** The engine recognizes a script by the element's name alone, in any namespace. */
    public static boolean isScript(String element) {
        return element.equals("script");
    }

    public static boolean allowsElement(String namespace, String name) {
        if (isBpmn(namespace)) {
            return BPMN_ELEMENTS.contains(name);
        }
        return CAMUNDA.contains(namespace) ? CAMUNDA_ELEMENTS.contains(name) : !isScript(name);
    }

    /** Whether an element may have an attribute. The namespace is empty for an attribute without a prefix. */
    public static boolean allowsAttribute(String element, String namespace, String name, String value) {
        if (CAMUNDA.contains(namespace)) {
            return CAMUNDA_ATTRIBUTES_ANYWHERE.contains(name)
                    || CAMUNDA_ATTRIBUTES.getOrDefault(element, Set.of()).contains(name);
        }
        // the BPMN schema lists the attributes without a prefix; two of them select code
        boolean makesScript = name.equals("language") && element.startsWith("condition");
        boolean namesClass = element.equals("constraint") && name.equals("name") && value.equals("validator");
        return !(namespace.isEmpty() && (makesScript || namesClass));
    }
}
