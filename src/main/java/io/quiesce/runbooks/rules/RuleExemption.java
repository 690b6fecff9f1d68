package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.ReadFiles;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Association;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.TextAnnotation;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/**
 * A place where an editor breaks a rule on purpose. The editor connects a text annotation with the reason to the
 * element: <i>Exception to step-too-early: this cluster has no virtual machines</i>.
 *
 * @param element the id of the element
 * @param name the name of the element, or else its id
 */
public record RuleExemption(String file, String element, String name, Rule rule, String reason) {

    /** The rules that allow exceptions. If one is broken, the steps' own checks at run time still apply. */
    private static final Set<Rule> POSSIBLE = EnumSet.of(
            Rule.ABANDONMENT_IGNORED,
            Rule.ENDLESS_WAIT,
            Rule.ENDLESS_LOOP,
            Rule.LOOP_OVER_HOSTS,
            Rule.STEP_TOO_EARLY,
            Rule.STEP_WITHOUT_ITS_END,
            Rule.DONE_UNSEEN,
            Rule.ANSWERS_NOT_TOLD_APART);

    private static final String BEGINNING = "Exception to";
    private static final Pattern TEXT =
            Pattern.compile(BEGINNING + "\\s+([a-z-]+)\\s*:\\s*(.*)", Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

    /** Returns the exceptions of a deployment, in the order of its diagrams. */
    public static List<RuleExemption> findAll(Submission submission) {
        return submission.files().values().stream().anyMatch(file -> mentionsException(file.text()))
                ? findAll(new ReadFiles(submission, WorkBudget.unlimited())
                        .diagrams()
                        .values())
                : List.of();
    }

    private static boolean mentionsException(String text) {
        return text.toLowerCase(Locale.ROOT).contains(BEGINNING.toLowerCase(Locale.ROOT));
    }

    public static List<RuleExemption> findAll(Iterable<Diagram> diagrams) {
        List<RuleExemption> found = new ArrayList<>();
        for (Diagram diagram : diagrams) {
            annotations(diagram).forEach(annotation -> found.addAll(of(diagram, annotation)));
        }
        return found;
    }

    private static Stream<TextAnnotation> annotations(Diagram diagram) {
        return diagram.artifacts(TextAnnotation.class).filter(annotation -> mentionsException(text(annotation)));
    }

    private static String text(TextAnnotation annotation) {
        return annotation.getText() == null
                ? ""
                : annotation.getText().getTextContent().strip();
    }

    private static List<RuleExemption> of(Diagram diagram, TextAnnotation annotation) {
        Matcher matcher = TEXT.matcher(text(annotation));
        Optional<Rule> rule = matcher.matches() ? rule(matcher.group(1)) : Optional.empty();
        if (rule.isEmpty() || matcher.group(2).isBlank()) {
            return List.of();
        }
        String reason = matcher.group(2).strip();
        return connected(diagram, annotation)
                .map(element ->
                        new RuleExemption(diagram.file(), element.getId(), Diagram.nameOf(element), rule.get(), reason))
                .toList();
    }

    private static Optional<Rule> rule(String id) {
        return POSSIBLE.stream().filter(rule -> rule.id().equalsIgnoreCase(id)).findFirst();
    }

    private static Stream<FlowElement> connected(Diagram diagram, TextAnnotation annotation) {
        List<BaseElement> ends = diagram.artifacts(Association.class)
                .filter(line -> annotation.equals(line.getSource()) || annotation.equals(line.getTarget()))
                .flatMap(line -> Stream.of(line.getSource(), line.getTarget()))
                .toList();
        return diagram.all(FlowElement.class).filter(ends::contains);
    }

    public boolean allows(Violation violation) {
        return violation.rule() == rule && violation.isAt(file, element);
    }

    /** Reports annotations that look like an exception but are not a valid one. */
    public static Stream<Violation> broken(Diagram diagram) {
        List<String> rules = POSSIBLE.stream().map(Rule::id).toList();
        return annotations(diagram)
                // a file may hold several processes
                .filter(annotation -> diagram.process().equals(processOf(annotation)))
                .filter(annotation -> of(diagram, annotation).isEmpty())
                .map(annotation -> diagram.violation(
                        Rule.BROKEN_EXCEPTION,
                        annotation,
                        "The text '%s' names no rule that has exceptions, or no reason, or is connected with no element."
                                .formatted(text(annotation)),
                        "Write 'Exception to RULE: REASON' with one of %s, and connect the text with the element."
                                .formatted(String.join(", ", rules))));
    }

    private static @Nullable ModelElementInstance processOf(TextAnnotation annotation) {
        @Nullable ModelElementInstance element = annotation;
        while (element != null && !(element instanceof Process)) {
            element = element.getParentElement();
        }
        return element;
    }
}
