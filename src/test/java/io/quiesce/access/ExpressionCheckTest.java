package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.impl.TaskQueryImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionCheckTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${currentUser()}",
                "${ currentUser() }",
                "#{currentUser()}",
                "${currentUserGroups()}",
                "${now()}",
                "${\tnow( ) }"
            })
    void allowsASafeExpressionInAFilterButNotInAQuery(String expression) {
        assertThatCode(() -> ExpressionCheck.filter("mine", asking(expression))).doesNotThrowAnyException();
        assertThatThrownBy(() -> ExpressionCheck.query(asking(expression)))
                .isInstanceOf(BadUserRequestException.class)
                .hasMessage(
                        "The query has the expression '%s' for taskOwner. A query takes no expressions.", expression);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "anna",
                "${dateTime().plusWeeks(2)}",
                "${currentUser().getClass()}",
                "${now().time}",
                "${now()}${now()}",
                "${now()} ",
                " ${now()}",
                "${now()}\n",
                "x${currentUser()}",
                "${currentUser()}${x.y()}",
                "${currentUser(x.y())}",
                "${!currentUser()}",
                "${NOW()}"
            })
    void refusesOtherExpressionsInAFilter(String expression) {
        assertThatThrownBy(() -> ExpressionCheck.filter("mine", asking(expression)))
                .isInstanceOf(BadUserRequestException.class)
                .hasMessage(
                        "The filter 'mine' has the expression '%s' for taskOwner."
                                + " A filter takes only ${currentUser()}, ${currentUserGroups()} and ${now()}.",
                        expression);
    }

    @Test
    void findsExpressionsInNestedOrQueries() {
        TaskQueryImpl inJava = new TaskQueryImpl();
        inJava.or().taskName("x").endOr().or().taskOwnerExpression("${x}").endOr();
        TaskQueryImpl overRest = new TaskQueryImpl();
        TaskQueryImpl part = new TaskQueryImpl();
        part.addOrQuery(asking("${x}"));
        overRest.addOrQuery(part);

        assertThatThrownBy(() -> ExpressionCheck.query(inJava)).hasMessageContaining("${x}");
        assertThatThrownBy(() -> ExpressionCheck.query(overRest)).hasMessageContaining("${x}");
    }

    private static TaskQueryImpl asking(String expression) {
        TaskQueryImpl query = new TaskQueryImpl();
        query.addExpression("taskOwner", expression);
        return query;
    }
}
