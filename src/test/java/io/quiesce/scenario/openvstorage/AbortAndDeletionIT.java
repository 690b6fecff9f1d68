package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A run is stopped from outside, in each of its phases: nothing is half done, and the cluster is free again. */
class AbortAndDeletionIT extends ScenarioIT {

    /** Where the run is when it is stopped, and how it is kept there. */
    enum Phase {
        SURVEY(hosts -> {}, false, scenario -> true),
        APPROVAL(hosts -> {}, false, scenario -> scenario.run.tasks().contains("Task_ApprovePlan")),
        VIRTUAL_MACHINES(
                hosts -> hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01")),
                true,
                scenario -> !scenario.hosts.effects("vm shutdown asked").isEmpty()),
        VIRTUAL_MACHINES_DECISION(
                hosts -> hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01")),
                true,
                scenario -> scenario.run.tasks().contains("Task_DecideLongVmDrain")),
        FLUSH(
                hosts -> hosts.fault("ovs-m2", "frozen-flush", Map.of()),
                true,
                scenario -> scenario.hosts.effects("snapshot made").size() == 12),
        FLUSH_DECISION(hosts -> hosts.fault("ovs-m2", "frozen-flush", Map.of()), true, scenario -> scenario.run
                .tasks()
                .contains("Task_DecideLongFlush")),
        POWER_OFF(hosts -> hosts.fault("ovs-e2", "ignores-shutdown", Map.of()), true, scenario -> !scenario.hosts
                .off()
                .isEmpty()),
        FAILURE(hosts -> hosts.fault("ovs-e2", "ignores-shutdown", Map.of()), true, scenario -> scenario.run
                .tasks()
                .contains("Task_ResolveFailure"));

        private final java.util.function.Consumer<LabHosts> keepThere;
        private final boolean approved;
        private final Predicate<Scenario> reached;

        Phase(java.util.function.Consumer<LabHosts> keepThere, boolean approved, Predicate<Scenario> reached) {
            this.keepThere = keepThere;
            this.approved = approved;
            this.reached = reached;
        }
    }

    record Scenario(Run run, LabHosts hosts) {}

    /** To the run, a node that was taken out of the inventory looks like one that was never there. */
    @Test
    @Tag("matrix")
    void endsThoughANodeHasLeftTheInventory() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        jdbc.sql("update command set node = 'ovs-e9' where root_id = ? and node = 'ovs-e2'")
                .param(run.id())
                .update();

        assertThat(new Desk(port, "operator")
                        .post("/runs/" + run.id() + "/abort", Map.of("reason", "its node is gone"))
                        .ok())
                .isTrue();

        assertThat(run.end()).isEqualTo("End_ShutdownWasAborted");
        assertThat(notes(run))
                .contains(
                        "ovs-e9: was not asked, because the inventory does not have it any more; no act of this run was"
                                + " going on there",
                        "ovs-e9 is not in the inventory any more, so nobody was asked whether it is up",
                        "ovs-e2 is up");
        assertThat(leases()).isZero();
    }

    @Test
    @Tag("matrix")
    void endsThoughItsClusterWasRenamed() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        jdbc.sql("update lease set cluster = 'ovs-old'").update();
        jdbc.sql("update command set cluster = 'ovs-old' where root_id = ?")
                .param(run.id())
                .update();

        assertThat(new Desk(port, "operator")
                        .post("/runs/" + run.id() + "/abort", Map.of("reason", "its cluster is gone"))
                        .ok())
                .isTrue();

        assertThat(run.end()).isEqualTo("End_ShutdownWasAborted");
        assertThat(notes(run))
                .contains("ovs-m1 is not in the inventory any more, so nobody was asked whether it is up")
                .noneMatch(note -> note.contains("stuck") || note.contains("broken"));
        assertThat(leases()).isZero();
    }

    private Run runIn(Phase phase) {
        phase.keepThere.accept(hosts);
        Run run = phase.approved ? startAndApprove() : start(SHUTDOWN);
        // only a broken run takes this long, even on a busy machine
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> phase.reached.test(new Scenario(run, hosts)));
        return run;
    }

    @Test
    void anAbortInTheFlushNeedsAReasonAndTheRightAndCleansUp() {
        Run run = runIn(Phase.FLUSH);

        assertThat(run.abort("operator", " ").status()).isEqualTo(400);
        assertThat(run.abort("auditor", "I do not like it").status()).isEqualTo(403);
        assertThat(new Run(port, "no-such-run").abort("operator", "try").status())
                .isEqualTo(404);
        aborts(run);
        assertThat(run.abort("operator", "once more").status()).isEqualTo(409);
    }

    @Tag("matrix")
    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = "FLUSH", mode = EnumSource.Mode.EXCLUDE)
    void anAbortCleansUpInEveryOtherPhase(Phase phase) {
        aborts(runIn(phase));
    }

    private void aborts(Run run) {
        Desk.Answer answer = run.abort("operator", "the power work was called off");

        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(202);
        assertThat(run.end()).isEqualTo("End_ShutdownWasAborted");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(leases()).isZero();
        assertThat(notes(run)).anyMatch(note -> note.contains("ovs-m1 is up"));
        assertThat(notes(run)).anyMatch(note -> note.contains("called off") && note.contains("operator"));
        assertThat(notes(run)).noneMatch(note -> note.startsWith("Left behind"));
        assertNothingRunsAnyMore(run);
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aDeletionInCockpitCleansUpAndThenFreesTheCluster() {
        isDeleted(Phase.FLUSH);
    }

    @Tag("matrix")
    @ParameterizedTest
    @EnumSource(names = "FLUSH", mode = EnumSource.Mode.EXCLUDE)
    void aDeletionCleansUpInEveryOtherPhase(Phase phase) {
        isDeleted(phase);
    }

    private void isDeleted(Phase phase) {
        Run run = runIn(phase);

        run.delete();

        await().atMost(Duration.ofSeconds(40)).until(() -> leases() == 0);
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(notes(run)).anyMatch(note -> note.contains("deleted"));
        assertThat(notes(run).stream().anyMatch(note -> note.contains("it is waited for")))
                .as("that a node may still go off")
                .isEqualTo(phase == Phase.POWER_OFF);
        assertThat(notes(run)).noneMatch(note -> note.startsWith("Left behind"));
        assertNothingRunsAnyMore(run);
    }

    private void assertNothingRunsAnyMore(Run run) {
        int sent = jdbc.sql("select count(*) from command where root_id = ?")
                .param(run.id())
                .query(Integer.class)
                .single();
        await().during(Duration.ofSeconds(1))
                .until(() -> jdbc.sql("select count(*) from command where root_id = ?")
                                .param(run.id())
                                .query(Integer.class)
                                .single()
                        == sent);
        assertThat(jdbc.sql("select count(*) from work where root_id = ? and state in ('QUEUED', 'RUNNING')")
                        .param(run.id())
                        .query(Long.class)
                        .single())
                .isZero();
    }
}
