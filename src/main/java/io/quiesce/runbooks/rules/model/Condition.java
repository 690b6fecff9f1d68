package io.quiesce.runbooks.rules.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.camunda.bpm.impl.juel.AstBinary;
import org.camunda.bpm.impl.juel.AstEval;
import org.camunda.bpm.impl.juel.AstIdentifier;
import org.camunda.bpm.impl.juel.AstLiteral;
import org.camunda.bpm.impl.juel.AstNested;
import org.camunda.bpm.impl.juel.AstNode;
import org.camunda.bpm.impl.juel.AstUnary;
import org.camunda.bpm.impl.juel.Builder;
import org.camunda.bpm.impl.juel.TreeBuilderException;

/** Evaluates the condition of a flow as far as the known variables allow. */
public record Condition(Optional<AstNode> tree) {

    /** Values that may be a boolean or a number at run time. The engine converts whatever is compared with them. */
    private static final Pattern CONVERTS = Pattern.compile("true|false|-?\\d[\\d.E-]*");

    private static final Set<String> BOOLEANS = Set.of("true", "false");

    /** Parses a condition. An unparsable condition has an unknown value. */
    public static Condition of(String text) {
        try {
            return new Condition(Optional.of((AstNode)
                    new Builder(Builder.Feature.METHOD_INVOCATIONS).build(text).getRoot()));
        } catch (TreeBuilderException unreadable) {
            return new Condition(Optional.empty());
        }
    }

    /** Returns the value of the expression as a string; empty if it is known only at run time. */
    public Optional<String> value(Map<String, String> known) {
        return tree.flatMap(node -> value(node, known));
    }

    /** Returns "true" or "false"; empty if the value is unknown, or is a text that the engine would have to convert. */
    public Optional<String> truth(Map<String, String> known) {
        return value(known).filter(BOOLEANS::contains);
    }

    private static Optional<String> value(AstNode node, Map<String, String> known) {
        if (node instanceof AstLiteral literal) {
            return Optional.ofNullable(literal.eval(null, null)).map(String::valueOf);
        }
        if (node instanceof AstIdentifier variable) {
            return Optional.ofNullable(known.get(variable.getName()));
        }
        if (node instanceof AstUnary unary && unary.getOperator() == AstUnary.NOT) {
            return value(child(node, 0), known)
                    .filter(BOOLEANS::contains)
                    .map(value -> String.valueOf(!value.equals("true")));
        }
        if (node instanceof AstBinary binary) {
            return value(binary, value(child(node, 0), known), value(child(node, 1), known));
        }
        return isBracket(node) ? value(child(node, 0), known) : Optional.empty();
    }

    private static Optional<String> value(AstBinary node, Optional<String> left, Optional<String> right) {
        if (node.getOperator() == AstBinary.AND || node.getOperator() == AstBinary.OR) {
            // one true side decides an OR, one false side an AND; if neither side decides, both have the same value
            Optional<String> decisive = Optional.of(node.getOperator() == AstBinary.OR ? "true" : "false");
            if (left.equals(decisive) || right.equals(decisive)) {
                return decisive;
            }
            return left.equals(right) ? left.filter(BOOLEANS::contains) : Optional.empty();
        }
        if (left.isEmpty() || right.isEmpty() || !isComparable(left.get(), right.get())) {
            return Optional.empty();
        }
        boolean equal = left.equals(right);
        if (node.getOperator() == AstBinary.EQ) {
            return Optional.of(String.valueOf(equal));
        }
        return node.getOperator() == AstBinary.NE ? Optional.of(String.valueOf(!equal)) : Optional.empty();
    }

    /** Whether comparing the two as texts gives the engine's result. For the engine, 'True' equals true and '01' equals 1. */
    private static boolean isComparable(String left, String right) {
        return left.equals(right)
                || (BOOLEANS.contains(left) && BOOLEANS.contains(right))
                || !(converts(left) || converts(right));
    }

    private static boolean converts(String value) {
        return CONVERTS.matcher(value).matches();
    }

    /** Whether the condition asks for one of these values: {@code x == 'force'} does, {@code x != 'force'} does not. */
    public boolean asksFor(Set<String> values) {
        return tree.filter(node -> asksFor(node, values, false)).isPresent();
    }

    private static boolean asksFor(AstNode node, Set<String> values, boolean negated) {
        if (node instanceof AstLiteral literal) {
            return !negated && values.contains(String.valueOf(literal.eval(null, null)));
        }
        boolean flips = (node instanceof AstUnary unary && unary.getOperator() == AstUnary.NOT)
                || (node instanceof AstBinary binary && binary.getOperator() == AstBinary.NE);
        boolean childrenNegated = flips ? !negated : negated;
        return IntStream.range(0, node.getCardinality())
                .anyMatch(place -> asksFor(child(node, place), values, childrenNegated));
    }

    /** Returns the variable values that follow from the condition having this outcome. */
    public Map<String, String> impliedValues(boolean outcome) {
        Map<String, String> implied = new HashMap<>();
        tree.ifPresent(node -> addImplied(node, outcome, implied));
        return implied;
    }

    private static void addImplied(AstNode node, boolean outcome, Map<String, String> implied) {
        if (node instanceof AstIdentifier variable) {
            implied.put(variable.getName(), String.valueOf(outcome));
        } else if (node instanceof AstUnary unary && unary.getOperator() == AstUnary.NOT) {
            addImplied(child(node, 0), !outcome, implied);
        } else if (node instanceof AstBinary binary) {
            addImplied(binary, outcome, implied);
        } else if (isBracket(node)) {
            addImplied(child(node, 0), outcome, implied);
        }
    }

    private static void addImplied(AstBinary node, boolean outcome, Map<String, String> implied) {
        boolean bothSidesHaveOutcome = node.getOperator() == (outcome ? AstBinary.AND : AstBinary.OR);
        boolean sidesAreEqual = node.getOperator() == (outcome ? AstBinary.EQ : AstBinary.NE);
        if (bothSidesHaveOutcome) {
            addImplied(child(node, 0), outcome, implied);
            addImplied(child(node, 1), outcome, implied);
        } else if (sidesAreEqual
                && child(node, 0) instanceof AstIdentifier variable
                && child(node, 1) instanceof AstLiteral literal
                && literal.eval(null, null) instanceof String text
                && !converts(text)) {
            implied.put(variable.getName(), text);
        }
    }

    private static boolean isBracket(AstNode node) {
        return node instanceof AstEval || node instanceof AstNested;
    }

    private static AstNode child(AstNode node, int place) {
        return (AstNode) node.getChild(place);
    }
}
