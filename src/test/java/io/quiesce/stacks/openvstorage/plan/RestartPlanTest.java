package io.quiesce.stacks.openvstorage.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The cluster has the masters m1 to m3, the extras e1 and e2, the backend nodes b1 and b2. */
class RestartPlanTest {

    private final Cluster cluster = Fixtures.cluster();
    private final Map<String, String> roles = new TreeMap<>(Map.of(
            "m1", "master", "m2", "master", "m3", "master", "e1", "extra", "e2", "extra", "b1", "backend", "b2",
            "backend"));

    private PastShutdown before(List<String> stopped, MachineToStart... machines) {
        return new PastShutdown(
                "run-1",
                Instant.parse("2026-03-01T02:00:00Z"),
                Optional.of("olga"),
                roles,
                stopped,
                List.of(machines),
                List.of("e1/ovs-workers"));
    }

    private RestartPlan planAfter(Optional<PastShutdown> before) {
        return RestartPlan.of(cluster, before, Set.of(), Set.of());
    }

    private RestartPlan plan(String... stopped) {
        return planAfter(Optional.of(before(List.of(stopped))));
    }

    private List<Finding> findings(
            Optional<PastShutdown> before, Optional<String> usedBy, Map<String, PresenceBeforeRestart> states) {
        return RestartFindings.find(cluster, planAfter(before), before, usedBy, states);
    }

    private Optional<PastShutdown> allMastersStopped() {
        return Optional.of(before(List.of("m1", "m2", "m3")));
    }

    private static void needsConsent(List<Finding> findings, RestartCode code, Object... values) {
        assertThat(findings)
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding).isEqualTo(Finding.needsConsent(finding.subject(), code, values)));
    }

    @Test
    void theMasterThatWentDownLastComesFirst() {
        assertThat(plan("e1", "e2", "m2", "m1", "m3").masters()).containsExactly("m3", "m1", "m2");
    }

    @Test
    void aMasterThatWasNotSeenToGoDownComesBeforeAllThatWere() {
        assertThat(plan("m1").masters()).containsExactly("m2", "m3", "m1");
    }

    @Test
    void backendNodesAreStartedWhetherTheyWereUpOrNot() {
        roles.remove("b2");

        assertThat(plan("m1").backends()).containsExactly("b1", "b2");
    }

    @Test
    void aNodeThatWasNotUpBeforeIsLeftAloneAndItsAbsenceIsKnown() {
        roles.remove("e2");

        RestartPlan plan = RestartPlan.of(cluster, allMastersStopped(), Set.of("e2"), Set.of());

        assertThat(plan.extras()).containsExactly("e1");
        assertThat(plan.leftAlone()).containsExactly("e2");
        assertThat(plan.known()).contains("e1/ovs-workers", "e2/node");
    }

    @Test
    void aNodeThatWasAddedSinceTakesPartWithAWarning() {
        roles.remove("e2");

        assertThat(allMastersStopped().orElseThrow().foundDown("e2")).isFalse();
        assertThat(RestartFindings.findLateNodes(
                        planAfter(allMastersStopped()),
                        allMastersStopped().orElseThrow(),
                        allMastersStopped(),
                        Map.of("e2", new PresenceBeforeRestart(NodePresence.DOWN, "down"))))
                .contains(Finding.needsConsent("e2", RestartCode.BROUGHT_BACK));
    }

    /** The node was off during a partial shutdown, came up, and was then stopped alone. */
    @Test
    void aNodeThatWasStoppedIsSwitchedOnThoughTheRecordHasNoRoleOfIt() {
        roles.remove("e2");

        assertThat(plan("m1", "e2").extras()).containsExactly("e1", "e2");
    }

    @Test
    void theRecordKnowsRolesBetterThanTheInventory() {
        roles.put("e1", "master");

        assertThat(plan("m1").masters()).contains("e1");
    }

    /** All masters are in the plan, because the state of one broker says nothing about the others. */
    @Test
    void afterAStopOfOneServerAllNodesAreInThePlanAndItComesLast() {
        roles.clear();

        RestartPlan plan = plan("m2");

        assertThat(plan.masters()).containsExactly("m1", "m3", "m2");
        assertThat(plan.extras()).containsExactly("e1", "e2");
        assertThat(plan.leftAlone()).isEmpty();
        assertThat(findings(Optional.of(before(List.of("m2"))), Optional.empty(), Map.of()))
                .isEmpty();
    }

    @Test
    void withoutARecordTheInventoryHasToDo() {
        RestartPlan plan = planAfter(Optional.empty());

        assertThat(plan.shutdown()).isEmpty();
        assertThat(plan.masters()).containsExactly("m1", "m2", "m3");
        assertThat(plan.extras()).containsExactly("e1", "e2");
        assertThat(plan.leftAlone()).isEmpty();
        assertThat(plan.machines()).isEmpty();
    }

    @Test
    void twoPlansThatDoTheSameHaveTheSameFingerprintAndOthersDoNot() {
        assertThat(plan("m1", "m2").hash()).isEqualTo(plan("m1", "m2").hash()).matches("[0-9a-f]{64}");
        assertThat(plan("m1", "m2").hash()).isNotEqualTo(plan("m2", "m1").hash());
        RestartPlan withMachine =
                planAfter(Optional.of(before(List.of("m1", "m2"), new MachineToStart("e1", "web01"))));
        assertThat(withMachine.hash()).isNotEqualTo(plan("m1", "m2").hash());
    }

    @Test
    void unflushedDataIsAWarningAboutItsHostAndAChangeOfThePlan() {
        Optional<PastShutdown> before = allMastersStopped();
        RestartPlan plain = planAfter(before);
        RestartPlan plan =
                plain.withUnflushed(List.of(new UnflushedWrites("m1", List.of("vp1/a"), List.of("db01.raw"), 1 << 20)));

        assertThat(RestartFindings.find(cluster, plan, before, Optional.empty(), Map.of()))
                .containsExactly(Finding.needsConsent("m1", RestartCode.UNFLUSHED, "m1", "up to 1 MiB of db01.raw"));
        assertThat(plan.actions()).endsWith(new PlannedAction("m1", RestartPlan.VERIFY_FLUSH));
        assertThat(plan.hash()).isNotEqualTo(plain.hash());
    }

    @Test
    void aMissingRecordNeedsConsent() {
        needsConsent(findings(Optional.empty(), Optional.empty(), Map.of()), RestartCode.NO_RECORD);
    }

    @Test
    void withNothingToUndoOnlyANodeThatIsDownNeedsConsent() {
        assertThat(findings(
                        Optional.empty(),
                        Optional.of("the run of yesterday"),
                        Map.of("e2", new PresenceBeforeRestart(NodePresence.DOWN, "down"))))
                .contains(
                        Finding.informs(cluster.name(), RestartCode.RESTORED_BEFORE, "the run of yesterday"),
                        Finding.informs("e2", RestartCode.GUESTS_STAY_OFF))
                .filteredOn(Finding::countsOnBattery)
                .containsExactly(Finding.needsConsent("e2", RestartCode.DOWN_WITHOUT_A_RUN));
    }

    @Test
    void aMachineOfANodeThatIsGoneIsNotStartedAndNeedsConsent() {
        PastShutdown before = before(
                List.of("m1", "m2", "m3"), new MachineToStart("gone", "web01"), new MachineToStart("e1", "db01"));

        assertThat(planAfter(Optional.of(before)).machines()).containsExactly(new MachineToStart("e1", "db01"));
        needsConsent(findings(Optional.of(before), Optional.empty(), Map.of()), RestartCode.VM_LOST_ITS_NODE, "web01");
    }

    @Test
    void aPlanWithoutAMasterBlocks() {
        roles.keySet().removeIf(node -> node.startsWith("m"));

        Optional<PastShutdown> before = Optional.of(before(List.of()));
        RestartPlan plan = RestartPlan.of(cluster, before, Set.of("m1", "m2", "m3"), Set.of());

        assertThat(RestartFindings.find(cluster, plan, before, Optional.empty(), Map.of()))
                .anyMatch(finding -> finding.severity() == FindingSeverity.BLOCKS);
    }

    @Test
    void saysWhoPressesTheButtonOfANodeThatIsDownWithoutAPowerControl() {
        Map<String, PresenceBeforeRestart> states = Map.of(
                "m1", new PresenceBeforeRestart(NodePresence.DOWN, "down"),
                "b1", new PresenceBeforeRestart(NodePresence.UP, "up"));

        assertThat(findings(allMastersStopped(), Optional.empty(), states))
                .extracting(Finding::subject, Finding::severity)
                .containsExactly(tuple("b1", FindingSeverity.INFORMS), tuple("m1", FindingSeverity.INFORMS));
    }

    @Test
    void aReturningNodeIsNoKnownProblemButABrokerThatWasStoppedStaysOne() {
        List<String> known = List.of("e2/node", "e2/rabbitmq-server", "m1/rabbitmq-server", "vp1/a");
        PastShutdown before =
                new PastShutdown("run-1", Instant.EPOCH, Optional.empty(), roles, List.of(), List.of(), known);

        assertThat(RestartPlan.of(cluster, Optional.of(before), Set.of(), Set.of("vp1/a"))
                        .known())
                .containsExactly("m1/rabbitmq-server");
    }
}
