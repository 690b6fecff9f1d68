package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.Routes;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.TurnState;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.steps.children.SeriesFailureReason;
import io.quiesce.steps.children.SiteCode;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Part.STORIES)
class SiteStoriesIT extends SiteStory {

    private static final String RESTART = "site-restart";
    private static final String FAILURE = "Task_ResolveFailure";
    private static final Map<String, Object> ONLY_APPS = Map.of("leaveOut", "ceph, ovs");

    @Test
    void oneApprovalTakesTheTiersDownInOrderAndAnotherBringsThemBack() {
        StoryRun down = start(SHUTDOWN);
        down.findings().assertHas(SiteCode.STAYS_ON, "tape-shutdown");
        assertThat(down.page("plan.json").findValuesAsText("node")).contains("ovs/ovs-m1");
        assertThat(down.page("plan.json").path("vms")).isNotEmpty();
        assertThat(lockedClusters()).containsExactly("campus", "ceph", "hosts", "ovs");
        assertThat(hosts.changedClusters()).isEmpty();

        down.approve().endsAt(OFF);

        List<String> order = hosts.changedClusters();
        assertThat(order.subList(0, order.lastIndexOf("hosts") + 1)).containsOnly("hosts");
        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        assertThat(hosts.ovs.off()).contains("ovs-m1").doesNotContain("ovs-b1");
        assertThat(childOf(down, "ovs").startedAt())
                .isBefore(childOf(down, "ceph").endedAt().plusMillis(1));
        assertThat(tasksOfChildren(down)).isEmpty();
        assertThat(lockedClusters()).isEmpty();
        assertThat(down.page("live").at("/series/turns").findValuesAsText("tier"))
                .containsExactly("1", "2", "2");
        assertThat(down.page("live").at("/series/untouched")).hasToString("[\"vx\"]");
        assertThat(page("/"))
                .contains("Site is shut down as planned", "Ceph cluster is off")
                .containsPattern("q-button-next\"[^>]*/start/site-restart");

        StoryRun up = down.next(RESTART);
        up.findings().assertHas(SiteCode.STAYS_AS_IT_IS, "tape-restart");
        up.approve().endsAt("End_SiteIsBack");

        List<String> back = hosts.changedClusters()
                .subList(order.size(), hosts.changedClusters().size());
        assertThat(back.subList(back.indexOf("hosts"), back.size())).containsOnly("hosts");
        assertThat(List.of(hosts.apps.off(), hosts.ceph.off(), hosts.ovs.off())).allMatch(List::isEmpty);
        assertThat(tasksOfChildren(up)).isEmpty();
    }

    @Test
    void aRestartGoesOnAfterALossInOneClusterAndNamesItAtItsEnd() {
        start(SHUTDOWN).approve().endsAt(OFF);
        hosts.ceph.answer("check-health", 1, "HEALTH_ERR: 1 filesystem is offline.");

        start(RESTART).approve().endsWithWarningAt("End_SiteIsBack", "ceph", "HEALTH_ERR");

        assertThat(hosts.apps.off()).isEmpty();
    }

    @Test
    void aRestartForLaterFollowsTheShutdownOfEveryStack() {
        Duration night = Duration.ofHours(10);
        StoryRun up = start(
                        RESTART,
                        Map.of(
                                "notBefore",
                                hosts.apps.timeOn("db-1").plus(night).toString()))
                .approve();
        start(SHUTDOWN).approve().endsAt(OFF);

        time.pass(night);

        up.endsAt("End_SiteIsBack");
        assertThat(List.of(hosts.apps.off(), hosts.ceph.off(), hosts.ovs.off())).allMatch(List::isEmpty);
        assertThat(jdbc.sql("select phrase from open_change where closed_at is null")
                        .query()
                        .listOfRows())
                .isEmpty();
    }

    @Test
    void allLocksAreTakenOrNone() {
        assertThat(page("/start/site-shutdown?cluster=campus")).contains("campus", "leaveOut");
        Desk operator = new Desk(port, "operator");
        String other = Run.start(port, "open-vstorage-shutdown", Map.of("cluster", "ovs", "reason", "other work"))
                .id();

        assertThat(tryToStart(SHUTDOWN, Map.of()).message()).contains("Cluster ovs is locked", other);
        assertThat(operator.post(Routes.RUNS, new StartRequest(SHUTDOWN, "campus", Map.of("reason", "work"), null))
                        .status())
                .isEqualTo(409);
        assertThat(lockedClusters()).containsExactly("ovs");
        assertThat(page("/")).contains("locked: ovs");

        StoryRun site = storyOf(Run.start(port, SHUTDOWN, Map.of("site", "campus", "reason", "work", "leaveOut", "ovs"))
                .id());
        site.findings().assertHas(SiteCode.LEFT_OUT);
        assertThat(operator.start("hosts-shutdown", Map.of("cluster", "hosts", "reason", "x"))
                        .message())
                .contains(site.id());
        assertThat(page("/")).contains("Open the run on campus", "Tier 2:");

        site.asks(PLAN).answer("reject");
        site.endsAt("End_PlanWasRejected");
        assertThat(lockedClusters()).containsExactly("ovs");
    }

    @Test
    void aWrongStartIsRefused() {
        Desk operator = new Desk(port, "operator");

        assertThat(operator.start(SHUTDOWN, Map.of("cluster", "ceph", "reason", "x"))
                        .message())
                .contains("no site 'ceph'", "campus");
        assertThat(tryToStart("ceph-shutdown", Map.of()).message()).contains("no cluster 'campus'");
        assertThat(tryToStart(SHUTDOWN, Map.of("leaveOut", "db-1")).message()).contains("no cluster 'db-1'");
        assertThat(tryToStart(SHUTDOWN, Map.of("node", "db-1")).message())
                .contains("does not know the variable 'node'");
        assertThat(lockedClusters()).isEmpty();

        start(SHUTDOWN, Map.of("leaveOut", "hosts,ceph,ovs")).findings().assertBlocks(SiteCode.NO_CLUSTER);
    }

    @Test
    void aClientOfAnEarlierTierIsOnlyANoteAndNobodyHasAcceptedIt() {
        hosts.ceph.answer("check-unknown-clients", 1, "Not in the inventory\nobject: vms/ledger on db-1");
        StoryRun alone = start(SHUTDOWN, Map.of("planOnly", true, "leaveOut", "hosts"));
        alone.endsAt("PlanHasWarnings");
        assertThat(warnings(alone)).contains("check.warning");
        StoryRun run = start(SHUTDOWN);
        run.asks(PLAN);
        assertThat(warnings(run)).containsExactly("site.stays-on");
        time.pass(PLAN_AGES);

        run.approve();

        StoryRun ceph = runOf(run, "ceph");
        ceph.findings().assertHas(CheckCode.WARNING);
        assertThat(hosts.ceph.changes()).isEmpty();
        run.until("the other cluster of the tier", () -> states(run).get(2) == TurnState.DONE);
        assertThat(run.page("questions").findValuesAsText("run")).contains(ceph.id());
        assertThat(run.page("live").at("/series/current/turn").asText()).isEqualTo("ceph");
    }

    @Test
    void aFailureKeepsTheNextTierOnUntilAPersonDecides() {
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun run = start(SHUTDOWN, Map.of("leaveOut", "ovs")).approve();
        runOf(run, "hosts").asks(FAILURE).answer("abandon");

        run.asks(FAILURE).because(SeriesFailureReason.CHILD_NOT_DONE).answer("retry");
        runOf(run, "hosts").asks(FAILURE).answer("abandon");
        run.asks(FAILURE);
        assertThat(hosts.ceph.changes()).isEmpty();
        assertThat(control.pause(run.id(), "operator")).isPresent();

        run.asks(FAILURE).answer("skip");
        run.endsAt("End_ClustersAreLeft");
        assertThat(states(run)).containsExactly(TurnState.SKIPPED, TurnState.DONE);
    }

    @Test
    void whatIsOutstandingOnAClusterIsOutstandingForTheSite() {
        hosts.apps.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN, ONLY_APPS).approve();

        runOf(run, "hosts").asks(FAILURE).answer("skip");

        run.endsAt(OFF);
        assertThat(run.column("select kind || ' ' || things from debt where root_id = ?"))
                .containsExactly("NODES_ON db-2");
    }

    @Test
    void anAbortStopsEveryClusterOfTheTier() {
        StoryRun run = start(SHUTDOWN, Map.of("leaveOut", "hosts"));
        run.asks(PLAN);
        hosts.ceph.fault("ce-1", Fault.CLOCK_SKEW);
        hosts.ovs.fault("ovs-m1", Fault.CLOCK_SKEW);
        run.approve();
        runOf(run, "ceph").asks(PLAN);
        runOf(run, "ovs").asks(PLAN);
        assertThat(run.page("live").at("/series/running")).hasSize(2);

        run.abort();

        run.endsAt("End_ShutdownAborted");
        assertThat(children(run, false))
                .extracting(ChildRun::outcome)
                .containsExactlyInAnyOrder("End_ShutdownAborted", "End_ShutdownWasAborted");
        assertThat(hosts.changedClusters()).isEmpty();
        assertThat(lockedClusters()).isEmpty();
    }

    @Test
    void anAbortAfterTheFirstTierPointsToTheRestart() {
        StoryRun run = start(SHUTDOWN, Map.of("leaveOut", "ovs"));
        run.asks(PLAN);
        hosts.ceph.fault("ce-1", Fault.CLOCK_SKEW);
        runOf(run.approve(), "ceph").asks(PLAN);

        run.abort();

        run.endsAt("End_ShutdownAborted");
        assertThat(run.page("live").at("/answer/todo").asText()).isEqualTo("To undo any changes in its clusters:");
    }

    @Test
    void anOldPlanWithANewWarningIsAskedAgain() {
        StoryRun run = start(RESTART, ONLY_APPS);
        run.asks(PLAN);
        hosts.apps.fault("db-1", Fault.CLOCK_SKEW);
        time.pass(PLAN_AGES);

        run.approve();

        run.findings().assertHas(HostCode.CLOCK_SKEW);
        run.asks(PLAN).answer("reject");
        run.endsAt("End_PlanWasRejected");
    }

    @ParameterizedTest
    @CsvSource({
        "site-shutdown, abandon, End_ShutdownAbandoned",
        "site-restart, abandon, End_RestartAbandoned",
        "site-restart, skip, End_ClustersAreLeft",
        "site-restart, abort, End_RestartAborted"
    })
    void aClusterWhosePlanWasRejectedIsNotDone(String runbook, String choice, String end) {
        StoryRun run = start(runbook, ONLY_APPS);
        run.asks(PLAN);
        hosts.apps.fault("db-1", Fault.CLOCK_SKEW);
        run.approve();
        runOf(run, "hosts").asks(PLAN).answer("reject");
        run.asks(FAILURE);

        if (choice.equals("abort")) {
            run.abort();
        } else {
            run.asks(FAILURE).answer(choice);
        }

        run.endsAt(end);
        assertThat(hosts.changedClusters()).isEmpty();
    }

    private ChildRun childOf(StoryRun run, String cluster) {
        return children(run, false).stream()
                .filter(child -> child.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
    }
}
