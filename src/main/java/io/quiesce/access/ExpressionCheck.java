package io.quiesce.access;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.impl.AbstractQuery;
import org.camunda.bpm.engine.impl.TaskQueryImpl;

/**
 * Refuses expressions in queries. The engine evaluates each of them, and an expression can run any code.
 *
 * <p>The engine's own check looks at the first part of a query only. This one looks at every part.
 */
final class ExpressionCheck {

    /** The expressions that Tasklist's own filters need. */
    private static final Predicate<String> IN_FILTERS = Pattern.compile(
                    "[$#]\\{\\s*(currentUser|currentUserGroups|now)\\(\\s*\\)\\s*}")
            .asMatchPredicate();

    private ExpressionCheck() {}

    /** Checks an ad hoc query. */
    static void query(AbstractQuery<?, ?> query) {
        check(query, expression -> false, "The query", "A query takes no expressions.");
    }

    /** Checks a filter's stored query, including the criteria that a request adds. */
    static void filter(String name, AbstractQuery<?, ?> query) {
        check(
                query,
                IN_FILTERS,
                "The filter '" + name + "'",
                "A filter takes only ${currentUser()}, ${currentUserGroups()} and ${now()}.");
    }

    private static void check(AbstractQuery<?, ?> query, Predicate<String> allowed, String what, String rule) {
        Set<AbstractQuery<?, ?>> parts = new LinkedHashSet<>();
        collect(query, parts);
        for (AbstractQuery<?, ?> part : parts) {
            part.getExpressions().forEach((criterion, expression) -> {
                if (!allowed.test(expression)) {
                    throw new BadUserRequestException(
                            "%s has the expression '%s' for %s. %s".formatted(what, expression, criterion, rule));
                }
            });
        }
    }

    /** A task query lists itself among its own parts. The set stops the recursion. */
    private static void collect(AbstractQuery<?, ?> query, Set<AbstractQuery<?, ?>> parts) {
        if (parts.add(query) && query instanceof TaskQueryImpl tasks) {
            tasks.getQueries().forEach(part -> collect(part, parts));
        }
    }
}
