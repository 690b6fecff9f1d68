package io.quiesce.steps.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.series.Turn;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierTiersTest {

    private static final EarlierTiers TIERS = new EarlierTiers(
            List.of(node("app-1", "10.0.0.1"), node("n1", "10.0.0.2")), List.of(node("n1", "10.0.1.1")));

    private static Node node(String name, String address) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Node(name, address, 22, Set.of(), ssh);
    }

    private static ChildPlan noted(List<Finding> findings, List<RecordedCheck> checks) {
        return TIERS.downgradeWarnings(new ChildPlan(
                Turn.ofCluster("store", 2, "r"), new PlannedChild("", ""), findings, checks, List.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "WARNING, vms/a on app-1;CephFS b on 10.0.0.1, INFORMS",
        "WARNING, vms/a on app-1.example.org, INFORMS",
        "WARNING, vms/a on app-1;vms/b on app-10, NEEDS_CONSENT",
        "WARNING, vms/a on 10.0.0.11, NEEDS_CONSENT",
        "WARNING, guest on n1, NEEDS_CONSENT",
        "WARNING, app-1, NEEDS_CONSENT",
        "WARNING, , NEEDS_CONSENT",
        "CRITICAL, vms/a on app-1, BLOCKS"
    })
    void aWarningIsANoteOnlyIfAllItsObjectsAreOnEarlierTiers(
            CheckStatus status, String objects, FindingSeverity expected) {
        List<CheckResult.Item> items = Stream.ofNullable(objects)
                .flatMap(all -> Stream.of(all.split(";")))
                .map(name -> new CheckResult.Item(name, ""))
                .toList();
        CheckResult result = new CheckResult("Clients", "store", status, "In use.", items, List.of(), null, null, "");

        ChildPlan plan = noted(
                List.of(),
                List.of(new RecordedCheck(
                        "c", "Clients", CheckDefinition.WITHOUT_COMMAND, "", Instant.EPOCH, List.of(result))));

        assertThat(plan.checks().get(0).findings())
                .extracting(Finding::severity)
                .containsExactly(expected);
        assertThat(plan.run().onlyNoted()).hasSize(expected == FindingSeverity.INFORMS ? 1 : 0);
    }

    @Test
    void theClientsOfAStackCountInTheSameWay() {
        Finding gone = Finding.needsConsent("n1", VPoolCode.OUTSIDE_CLIENTS, List.of("10.0.0.1 (NFS)"));
        Finding mixed =
                Finding.needsConsent("n2", VPoolCode.OUTSIDE_CLIENTS, List.of("10.0.0.1 (NFS)", "10.9.9.9 (NFS)"));

        ChildPlan plan = noted(List.of(gone, mixed), List.of());

        assertThat(plan.findings())
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.INFORMS, FindingSeverity.NEEDS_CONSENT);
        assertThat(plan.run().onlyNoted()).containsExactly(gone);
    }
}
