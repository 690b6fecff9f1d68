package io.quiesce.access.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.ServiceAccounts;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallerTest {

    private static final List<String> ACCOUNTS = List.of("ci");

    private static Caller person(String login, String... groups) {
        return new Caller(login, Set.of(groups), false);
    }

    @Test
    void everybodyMayIssueTheirOwnTokenAndNoOther() {
        assertThat(person("olga", "operator").mayNotIssueFor("olga", ACCOUNTS)).isEmpty();
        assertThat(person("olga", "operator").mayNotIssueFor("ci", ACCOUNTS)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"administrator", "camunda-admin"})
    void anAdministratorIssuesForServiceAccountsButNotForPeople(String group) {
        assertThat(person("adam", group).mayNotIssueFor("ci", ACCOUNTS)).isEmpty();
        assertThat(person("adam", group).mayNotIssueFor("olga", ACCOUNTS)).isPresent();
    }

    @Test
    void neitherATokenNorAServiceAccountIssuesAny() {
        assertThat(new Caller("adam", Set.of("administrator"), true).mayNotIssueFor("adam", ACCOUNTS))
                .isPresent();
        assertThat(person("ci", "administrator", ServiceAccounts.GROUP).mayNotIssueFor("ci", ACCOUNTS))
                .isPresent();
    }

    @Test
    void onlyAnAdministratorManagesTheTokensOfOthers() {
        assertThat(person("olga", "operator").manages("olga")).isTrue();
        assertThat(person("olga", "auditor").manages("adam")).isFalse();
        assertThat(person("adam", "administrator").manages("olga")).isTrue();
    }
}
