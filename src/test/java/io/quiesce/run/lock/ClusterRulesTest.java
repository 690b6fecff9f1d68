package io.quiesce.run.lock;

import static io.quiesce.inventory.ClusterRight.ABORT;
import static io.quiesce.inventory.ClusterRight.ANSWER;
import static io.quiesce.inventory.ClusterRight.START;
import static io.quiesce.run.reload.InventoryOnDisk.cluster;
import static io.quiesce.run.reload.InventoryOnDisk.text;
import static io.quiesce.run.reload.InventoryOnDisk.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterRulesTest {

    private static final ApprovalSettings NO_SETTINGS = new ApprovalSettings(false, List.of(), List.of(), List.of());

    @TempDir
    Path folder;

    private ClusterRules rules(ApprovalSettings settings, String ofA, String ofB, String ofSite) {
        String text = text(
                cluster("a", "hosts", "a-1:10101") + "      approval: " + ofA + "\n",
                cluster("b", "hosts", "b-1:10102") + "      approval: " + ofB + "\n",
                "  sites: [{ name: east, tiers: [[a], [b]], approval: %s }]\n".formatted(ofSite));
        return new ClusterRules(
                settings, InventoryFile.read(write(folder.resolve("inventory.yml"), text), List.of()), null);
    }

    @Test
    void withoutRulesTheRolesDecideAlone() {
        ClusterRules rules = rules(NO_SETTINGS, "{}", "{}", "{}");

        assertThat(rules.namesGroups()).isFalse();
        assertThat(rules.findCombined()).isEqualTo(new ApprovalRules(false, List.of()));
        assertThat(rules.find("a").whoMayAnswer(List.of("operator", "approver")))
                .isEqualTo("Any operator or approver may answer.");
    }

    @Test
    void aClusterOverridesTheSettingsKeyByKey() {
        ApprovalSettings settings = new ApprovalSettings(true, List.of("ops"), List.of("leads"), List.of());
        ClusterRules rules = rules(settings, "{ second-person: false, start: [dba, night] }", "{}", "{}");
        ApprovalRules a = rules.find("a");

        assertThat(a.secondPerson()).isFalse();
        assertThat(a.refusal(START, List.of("night"))).isEmpty();
        assertThat(a.refusal(START, List.of("ops"))).contains("Only members of dba or night may start runs on a.");
        assertThat(a.refusal(ANSWER, List.of("dba"))).isPresent();
        assertThat(a.refusal(ABORT, List.of())).isEmpty();
        for (String withDefaults : List.of("b", "gone")) {
            assertThat(rules.find(withDefaults).secondPerson()).isTrue();
            assertThat(rules.find(withDefaults).refusal(START, List.of("dba"))).isPresent();
        }
    }

    @Test
    void aSiteAddsToTheRulesOfItsClustersAndLoosensNone() {
        ApprovalRules site = rules(
                        NO_SETTINGS,
                        "{ second-person: true, answer: dba }",
                        "{ answer: [web, night] }",
                        "{ second-person: false, answer: [dc] }")
                .find("east");

        assertThat(site.secondPerson()).isTrue();
        assertThat(site.refusal(ANSWER, List.of("dc", "dba", "night"))).isEmpty();
        assertThat(site.refusal(ANSWER, List.of("dc", "dba"))).get().asString().endsWith("on b.");
        assertThat(site.refusal(ANSWER, List.of("dba", "web"))).get().asString().endsWith("on east.");
        assertThat(site.groupsOf(ANSWER)).containsExactly("dc", "dba", "web", "night");
        assertThat(site.groupsOf(START)).isEmpty();
        assertThat(site.whoMayAnswer(List.of("approver")))
                .isEqualTo("Any approver in dc, and in dba, and in web or night may answer.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"administrator", "camunda-admin", Starter.POWER_FAILURE})
    void someNeedNoGroup(String exempt) {
        assertThat(rules(NO_SETTINGS, "{ start: [dba] }", "{}", "{}").find("a").refusal(START, List.of(exempt)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "true",
                "{ start: [] }",
                "{ start: }",
                "{ start: [a b] }",
                "{ starts: [a] }",
                "{ second-person: }",
                "{ second-person: perhaps }"
            })
    void aFaultyRuleIsNeverReadAsNoRule(String rule) {
        assertThatThrownBy(() -> rules(NO_SETTINGS, rule, "{}", "{}"))
                .isInstanceOf(InvalidInventoryException.class)
                .hasMessageContaining("clusters[0].approval");
    }

    @Test
    void aFaultySettingIsNamed() {
        assertThatThrownBy(() -> new ApprovalSettings(false, List.of(), List.of("a b"), List.of()))
                .hasMessageContaining("quiesce.approval.answer has 'a b'");
    }
}
