package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Starter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunStarterTest {

    @ParameterizedTest
    @CsvSource({
        "olga, operator, alan, operator, true",
        "olga, operator, olga, administrator approver, false",
        "olga, operator, OLGA, approver, false",
        "olga, operator, ci, approver serviceaccount, false",
        "olga, operator, '', '', false",
        "ci, operator serviceaccount, alan, approver, false",
        "'', '', alan, approver, false",
        "ups, powersupply serviceaccount, alan, approver, true",
        "ups, powersupply approver, ups, powersupply approver, false",
        Starter.TIMER + ", '', alan, approver, true",
        Starter.TIMER + ", '', ci, approver serviceaccount, false"
    })
    void whoMayApprove(String starter, String itsGroups, String person, String groups, boolean may) {
        RunStarter rule = new RunStarter(new Respondent(starter, List.of(itsGroups.split(" "))));

        assertThat(rule.refusal(new Respondent(person, List.of(groups.split(" "))), String::equalsIgnoreCase)
                        .isEmpty())
                .isEqualTo(may);
    }
}
