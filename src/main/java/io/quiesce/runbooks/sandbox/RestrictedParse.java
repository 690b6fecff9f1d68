package io.quiesce.runbooks.sandbox;

import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.runbooks.rules.StoredTextKind;
import io.quiesce.runbooks.rules.model.AllowedMarkup;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.engine.delegate.Expression;
import org.camunda.bpm.engine.impl.bpmn.behavior.CallableElementActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.bpmn.parser.MessageDefinition;
import org.camunda.bpm.engine.impl.el.ElValueProvider;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.task.TaskDefinition;
import org.camunda.bpm.engine.impl.util.xml.Element;

/**
 * The engine's parser of a diagram, with three changes. It never sees an extension that {@link AllowedMarkup} does not
 * list: the engine instantiates some classes already while it parses. Each computed name fits its column. And a
 * call may leave the optional fields of its template empty.
 *
 * <p>A new deployment with such an extension is refused. An old one still loads, so that its runs can go on.
 */
final class RestrictedParse extends BpmnParse {

    RestrictedParse(BpmnParser parser) {
        super(parser);
        this.parser = new CompiledSchemaParser(parser);
        // that parser has the schema already
        this.schemaResource = null;
    }

    @Override
    protected void parseRootElement() {
        removeExtensions(rootElement);
        super.parseRootElement();
    }

    private void removeExtensions(Element element) {
        // the engine keys an attribute by its namespace, a colon and its name
        for (String key : List.copyOf(element.attributes())) {
            int colon = key.lastIndexOf(':');
            String namespace = key.substring(0, Math.max(colon, 0));
            String name = key.substring(colon + 1);
            if (!AllowedMarkup.allowsAttribute(element.getTagName(), namespace, name, element.attribute(key))) {
                refuse("the attribute '%s'".formatted(name), element);
                element.attributes().remove(key);
            }
        }
        element.elements().removeIf(child -> {
            String namespace = Objects.requireNonNullElse(child.getUri(), "");
            // the schema confines the elements of BPMN itself, and none of them runs code without an extension
            boolean allowed = AllowedMarkup.isBpmn(namespace)
                    ? !AllowedMarkup.isScript(child.getTagName())
                    : AllowedMarkup.allowsElement(namespace, child.getTagName());
            if (!allowed) {
                refuse("the element '%s'".formatted(child.getTagName()), child);
            }
            return !allowed;
        });
        element.elements().forEach(this::removeExtensions);
    }

    private void refuse(String what, Element where) {
        if (deployment.isNew()) {
            addError("A diagram may not have " + what, where);
        }
    }

    @Override
    public void parseMessages() {
        super.parseMessages();
        messages.replaceAll((id, message) -> message.getExpression() instanceof ShortenedExpression name
                ? new MessageDefinition(id, name.asText(StoredTextKind.EVENT_NAME))
                : message);
    }

    @Override
    protected void parseSignals() {
        super.parseSignals();
        signals.values().forEach(signal -> {
            if (signal.getExpression() instanceof ShortenedExpression name) {
                signal.setExpression(name.asText(StoredTextKind.EVENT_NAME));
            }
        });
    }

    @Override
    public TaskDefinition parseTaskDefinition(
            Element element, String key, ActivityImpl activity, ProcessDefinitionEntity process) {
        TaskDefinition task = super.parseTaskDefinition(element, key, activity, process);
        if (task.getNameExpression() instanceof ShortenedExpression name) {
            task.setNameExpression(name.asText(StoredTextKind.ELEMENT_NAME));
        }
        if (task.getDescriptionExpression() instanceof ShortenedExpression description) {
            task.setDescriptionExpression(description.asText(StoredTextKind.DOCUMENTATION));
        }
        if (task.getAssigneeExpression() instanceof ShortenedExpression assignee) {
            task.setAssigneeExpression(assignee.asText(StoredTextKind.PERSON));
        }
        shortenNames(task.getCandidateUserIdExpressions(), StoredTextKind.PERSON);
        shortenNames(task.getCandidateGroupIdExpressions(), StoredTextKind.GROUP);
        return task;
    }

    private static void shortenNames(Set<Expression> candidates, StoredTextKind kind) {
        for (Expression candidate : List.copyOf(candidates)) {
            if (candidate instanceof ShortenedExpression names) {
                candidates.remove(names);
                candidates.add(names.asNames(kind));
            }
        }
    }

    @Override
    public ActivityImpl parseCallActivity(Element element, ScopeImpl scope, boolean isMultiInstance) {
        Optional.ofNullable(element.element("extensionElements"))
                .ifPresent(extensions -> extensions.elements().removeIf(RestrictedParse::isEmptyOptionalMapping));
        ActivityImpl call = super.parseCallActivity(element, scope, isMultiInstance);
        if (call.getActivityBehavior() instanceof CallableElementActivityBehavior behavior
                && behavior.getCallableElement().getBusinessKeyValueProvider() instanceof ElValueProvider provider
                && provider.getExpression() instanceof ShortenedExpression key) {
            provider.setExpression(key.asText(StoredTextKind.BUSINESS_KEY));
        }
        return call;
    }

    private static boolean isEmptyOptionalMapping(Element mapping) {
        String target = mapping.attribute("target", "");
        return switch (mapping.getTagName()) {
            case "in" ->
                CallActivityInputs.MAY_BE_EMPTY.contains(target)
                        && mapping.attribute("source", "").isEmpty()
                        && mapping.attribute("sourceExpression", "").isEmpty();
            case "out" -> target.isEmpty() && CallActivityInputs.ANSWER.equals(mapping.attribute("source"));
            default -> false;
        };
    }
}
