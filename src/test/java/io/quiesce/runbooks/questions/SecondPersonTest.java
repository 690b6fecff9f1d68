package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.ServiceAccounts;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SecondPersonTest {

    private static final SecondPerson ASKED_BY_OLGA =
            new SecondPerson("Confirm force", Optional.of("olga"), String::equalsIgnoreCase);

    private static Optional<String> refusal(String choice, String person, String... groups) {
        return ASKED_BY_OLGA.refusal(choice, person, Set.of(groups));
    }

    @Test
    void isAnApproverWhoDidNotAsk() {
        assertThat(refusal("confirm", "bert", "approver")).isEmpty();
        assertThat(refusal("refuse", "bert", "administrator", "approver")).isEmpty();
    }

    @Test
    void isNeverTheOneWhoAsked() {
        assertThat(refusal("confirm", "olga", "approver"))
                .contains("The task 'Confirm force' needs someone other than olga, who asked for it.");
        assertThat(refusal("confirm", "Olga", "approver")).isNotEmpty();
        assertThat(refusal("", "olga", "approver")).isNotEmpty();
    }

    @Test
    void isNotNeededToWithdrawTheRequest() {
        assertThat(refusal("refuse", "olga", "operator")).isEmpty();
    }

    @Test
    void isNobodyOutsideTheGroup() {
        assertThat(refusal("confirm", "adam", "administrator"))
                .contains("The task 'Confirm force' needs a member of the group 'approver'; adam is in administrator.");
        assertThat(refusal("refuse", "adam")).get().asString().endsWith("adam is in no group.");
    }

    @Test
    void isNeverAServiceAccount() {
        assertThat(refusal("confirm", "ci", "approver", ServiceAccounts.GROUP)).contains(ServiceAccounts.NO_PERSON);
    }

    @Test
    void hasNothingToConfirmWhereNobodyAsked() {
        assertThat(new SecondPerson("Confirm force", Optional.empty(), String::equals)
                        .refusal("confirm", "bert", Set.of("approver")))
                .get()
                .asString()
                .startsWith("Nobody has asked for force");
    }
}
