package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Readiness;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunStoresTest extends StoreFixture {

    private static final ClusterLock LOCK =
            new ClusterLock("east", "run", "reboot", "olga", "patch day", Map.of("a", "b"), at(-1));

    private final ClusterLocks locks = new ClusterLocks(jdbc, transcript, null);
    private final ChildRuns children = new ChildRuns(jdbc, clock);

    @Test
    void aClusterOfASiteNamesTheRunOfTheSite() {
        createEngineTables();
        locks.take(LOCK);
        locks.takeFor(LOCK, List.of("west"));

        assertThat(locks.findForAllRuns()).containsExactly(LOCK);
        assertThat(locks.findAll())
                .extracting(ClusterLock::cluster, ClusterLock::runId)
                .containsExactly(tuple("east", "run"), tuple("west", "run"));
        assertThat(locks.runExists("run")).isTrue();
    }

    @Test
    void aLockOutlivesItsRunUntilItIsFreed() {
        locks.take(LOCK);
        locks.leaveOut(LOCK, List.of("n1"));
        locks.stopLending("run");
        locks.keepForCleaning("run");
        locks.keepAsEffectUnknown("run");

        assertThat(locks.requireByRun("run").settings()).isEqualTo(Map.of("a", "b", ClusterLock.LEAVE_OUT, "n1"));
        assertThat(locks.runsWithEffectUnknown()).containsExactly("run");
        assertThat(locks.releaseAfterCheck("run", "bob", "checked")).isTrue();
    }

    @Test
    void aReadOnlyRunHasNoAnswerAtFirst() {
        ReadOnlyRuns runs = new ReadOnlyRuns(jdbc, clock);
        runs.begin(LOCK, ReadOnlyRun.Kind.STATUS, true);
        assertThat(runs.findActive())
                .containsExactly(new ReadOnlyRun(LOCK, ReadOnlyRun.Kind.STATUS, true, null, "", null));
        assertThat(locks.requireByRun("run")).isEqualTo(LOCK);

        runs.saveAnswer("run", Readiness.Answer.BLOCKED, "down");
        runs.saveEnd("run");
        assertThat(runs.find("run"))
                .contains(new ReadOnlyRun(LOCK, ReadOnlyRun.Kind.STATUS, true, Readiness.Answer.BLOCKED, "down", NOW));
        assertThat(runs.findSurplus(0)).containsExactly("run");
    }

    @Test
    void aWaitingRunLosesItsObstacleWithTheLock() {
        WaitingRuns runs = new WaitingRuns(jdbc);
        runs.add(LOCK, at(1), at(2));
        runs.saveObstacle("run", "busy");
        assertThat(runs.findWithoutLock()).containsExactly(new WaitingRun(LOCK, at(1), at(2), false, "busy"));
        assertThat(runs.isWithoutLock("run")).isTrue();
        assertThat(locks.requireByRun("run")).isEqualTo(LOCK);

        runs.markLocked("run");
        assertThat(runs.findForUpdate("run")).contains(new WaitingRun(LOCK, at(1), at(2), true, ""));
        runs.remove("run");
        assertThat(runs.find("run")).isEmpty();
    }

    @Test
    void aChildClaimsItsAnnouncement() {
        PlannedChild planned = new PlannedChild("planned", "hash", List.of());
        children.announce("parent", "n1", "{}", planned);
        children.claim(LOCK, "reboot:1");
        assertThat(children.activeIds("parent")).containsExactly("run");

        new ChildRuns(jdbc, clockAt(1)).saveEnd("run", "End_Done", true);
        ChildRun child = new ChildRun("run", "parent", "n1", "east", "reboot:1", planned, NOW, at(1), "End_Done", true);
        assertThat(children.findByParent("parent")).containsExactly(child);
        assertThat(children.findByTurn("parent", "n1")).contains(child);
        assertThat(children.variables("run")).isEqualTo("{}");
    }

    @Test
    void storesTheHostsThatWereLeftOut() {
        LeftOutRows rows = new LeftOutRows(jdbc, clock);
        rows.add("run", "east", "n1");
        rows.add("run", "west", "n2");
        rows.clear("west");

        assertThat(rows.findByRun("run")).isEqualTo(Map.of(new Target("east", "n1"), NOW));
    }

    @Test
    void aNewBootUsesUpTheRequest() {
        locks.take(LOCK);
        NodeBoots boots = new NodeBoots(jdbc, transcript);
        NodeMachine machine = new NodeMachine("n1", "id", "name");
        boots.saveIfAbsent("run", new SeenMachine(machine, "first"));
        boots.setRebootRequested("run", "n1", true);
        assertThat(boots.find("run", "n1")).contains(new NodeBoots.KnownBoot("first", true));

        boots.replace("run", new SeenMachine(machine, "second"));
        assertThat(boots.findNodes("run", false)).containsExactly("n1");
        boots.forget("run", "n1");
        assertThat(boots.find("run", "n1")).isEmpty();
    }

    @Test
    void anApprovedMachineCanBeRenamed() {
        NodeMachines machines = new NodeMachines(jdbc, clock, transcript);
        NodeMachine renamed = new NodeMachine("n1", "id", "new");
        machines.save("run", "east", List.of(new NodeMachine("n1", "id", "old")));
        machines.approve("run");
        machines.rename("run", renamed);

        assertThat(machines.findApproved("run")).isEqualTo(Map.of("n1", renamed));
        assertThat(machines.findSeen("run")).isEqualTo(Map.of("n1", renamed));
        assertThat(machines.findLastApproved("east")).isEqualTo(Map.of("n1", renamed));
    }

    @Test
    void aChildMayUseTheMachinesOfItsParent() {
        locks.take(LOCK);
        insert("lease", "root_id, lender", "child", "run");
        MachineLocks machines = new MachineLocks(jdbc, transactions, locks, transcript);
        List<SeenMachine> seen = List.of(new SeenMachine(new NodeMachine("n1", "id", "name"), "boot"));

        assertThat(machines.take("run", seen)).isEmpty();
        assertThat(machines.take("child", seen)).isEmpty();
        assertThat(TestRows.texts(jdbc, "select root_id from machine_lock")).containsExactly("run");
    }

    @Test
    void aRebootKeepsWhatWasBeforeAndAfter() {
        insert("child_run", "parent_id, child_id", "parent", "run");
        NodeReboots reboots = new NodeReboots(jdbc, transcript);
        NodeReboot planned = NodeReboot.planned("run", "n1", "6.1", "first");
        reboots.saveIfAbsent(planned);
        reboots.saveIfAbsent(NodeReboot.planned("run", "n1", "other", "other"));
        assertThat(reboots.findByRuns(List.of("run"))).containsExactly(planned);

        NodeReboot done = new NodeReboot(
                "run", "n1", NodeReboot.State.REBOOTED, true, "6.1", "first", false, NOW, "6.2", "second", "");
        reboots.save(done);
        assertThat(reboots.provedInSeries("parent", List.of("n1"))).containsExactly(done);
        reboots.close("run", List.of("n1"), "work");
        assertThat(reboots.current("run", "n1", "work").closedBy()).isEqualTo("work");
    }

    @Test
    void aRetryInheritsTheBaselines() {
        NodeReboots reboots = new NodeReboots(jdbc, transcript);
        reboots.save(NodeReboot.planned("run", "n1", "", ""));
        reboots.save(NodeReboot.planned("retry", "n1", "", ""));
        reboots.saveBaseline("run", "n1", NodeReboots.Baseline.FAILED_UNITS, List.of("a", "b"));
        reboots.copyBaselines("run", "retry", "n1");

        assertThat(reboots.findBaseline("retry", "n1", NodeReboots.Baseline.FAILED_UNITS))
                .contains(List.of("a", "b"));
    }

    @Test
    void aRunIsTimedFromItsApproval() {
        Plans plans = new Plans(jdbc, clock, transcript);
        plans.save("run", "east", "old", "old", "bean");
        plans.amend("run", "hash", "{}");
        plans.approve("run", "bob");
        RunTimes times = new RunTimes(jdbc, clockAt(7));
        times.save(LOCK);

        assertThat(times.find("east", "reboot")).contains(Duration.ofSeconds(7));
        assertThat(plans.findApprovers(List.of("run"))).isEqualTo(Map.of("run", "bob"));
        assertThat(plans.findLastApproved("east", "other"))
                .contains(new StoredPlan("run", "hash", "{}", NOW, "bean", "bob", null));
    }
}
