package io.quiesce.runbooks.rules.model;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.camunda.bpm.impl.juel.AstBracket;
import org.camunda.bpm.impl.juel.AstDot;
import org.camunda.bpm.impl.juel.AstFunction;
import org.camunda.bpm.impl.juel.AstIdentifier;
import org.camunda.bpm.impl.juel.AstMethod;
import org.camunda.bpm.impl.juel.AstProperty;
import org.camunda.bpm.impl.juel.AstString;
import org.camunda.bpm.impl.juel.Node;

/**
 * What an expression may use besides variables: some properties of {@code execution}, and the methods
 * that compute a date, as in <code>${dateTime().plusHours(4).toDate()}</code>. The engine enforces these lists. The
 * rules use them to refuse a deployment whose expression would fail in mid-run.
 */
public final class AllowedAccess {

    public static final Set<String> EXECUTION_PROPERTIES = AllowedMarkup.words("""
            id parentId processInstanceId rootProcessInstanceId processDefinitionId tenantId businessKey
            processBusinessKey activityId activityInstanceId parentActivityInstanceId currentActivityId
            currentActivityName currentTransitionId variables variablesLocal processInstance superExecution
            processDefinition""");

    private static final Set<String> TO_EXECUTION = Set.of("processInstance", "superExecution");
    private static final Set<String> DATE_RESULTS = Set.of("toDate", "toString");
    private static final Pattern DATE_METHOD_WITH_NUMBER =
            Pattern.compile("(plus|minus)(Years|Months|Weeks|Days|Hours|Minutes|Seconds)"
                    + "|with(MonthOfYear|DayOfMonth|DayOfWeek|HourOfDay|MinuteOfHour|SecondOfMinute)");

    private AllowedAccess() {}

    /** Whether an expression may call this method on the result of {@code dateTime()}. */
    public static boolean isDateMethod(String name, int arguments) {
        return arguments == 0
                ? DATE_RESULTS.contains(name) || name.equals("withTimeAtStartOfDay")
                : arguments == 1 && DATE_METHOD_WITH_NUMBER.matcher(name).matches();
    }

    /** Returns the first thing that a parsed expression may not do, such as "calls a method"; empty if there is none. */
    static Optional<String> violation(Node node) {
        if (node instanceof AstMethod method) {
            return DATE_RESULTS.contains(nameOf(method.getChild(0))) && isDate(method)
                    ? Optional.empty()
                    : Optional.of("calls a method");
        }
        if (node instanceof AstProperty && !isReadable(node.getChild(0), nameOf(node))) {
            return Optional.of("reads the property '%s'".formatted(nameOf(node)));
        }
        Optional<String> found = Optional.empty();
        for (int place = 0; place < node.getCardinality() && found.isEmpty(); place++) {
            found = violation(node.getChild(place));
        }
        return found;
    }

    /** Whether the node is {@code dateTime()}, followed by any number of date methods. */
    private static boolean isDate(Node node) {
        if (node instanceof AstMethod) {
            Node method = node.getChild(0);
            Node arguments = node.getChild(1);
            return isDateMethod(nameOf(method), arguments.getCardinality())
                    && violation(arguments).isEmpty()
                    && isDate(method.getChild(0));
        }
        return node instanceof AstFunction function && function.getName().equals("dateTime");
    }

    private static boolean isReadable(Node base, String property) {
        if (isExecution(base)) {
            return EXECUTION_PROPERTIES.contains(property);
        }
        // the engine knows "task" only in listeners and form keys, and neither is allowed
        return !isNamed(base, "task") && !property.equals("class");
    }

    private static boolean isExecution(Node node) {
        return node instanceof AstProperty
                ? TO_EXECUTION.contains(nameOf(node)) && isExecution(node.getChild(0))
                : isNamed(node, "execution");
    }

    private static boolean isNamed(Node node, String name) {
        return node instanceof AstIdentifier identifier && identifier.getName().equals(name);
    }

    /** Returns the name after the dot or in the brackets. A computed name is a question mark. */
    private static String nameOf(Node property) {
        if (property instanceof AstBracket && property.getChild(1) instanceof AstString name) {
            return String.valueOf(name.eval(null, null));
        }
        // the parser reveals the name only in this form: ". name"
        return property instanceof AstDot ? property.toString().substring(1).strip() : "?";
    }
}
