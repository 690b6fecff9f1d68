package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.status.Readinesses;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Readiness;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.scenario.Run;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The power fails for a site, or for a cluster of a stack without Java. */
@Tag(Part.STORIES)
class SitePowerFailureStoriesIT extends BatteryStory {

    @Autowired
    private ReadOnlyStarts starts;

    @Autowired
    private Readinesses readinesses;

    @BeforeEach
    @AfterEach
    void nothingIsKnownToBeReady() {
        jdbc.sql("delete from readiness").update();
    }

    @Test
    void aSiteGoesDownWithoutAnybodyAndIsThenKnownToBeOff() {
        ups.approveInAdvance("cluster=campus&backend=true");

        StoryRun run = report("campus");
        run.endsAt(OFF);

        assertThat(run.decisions()).containsExactly("approver approve");
        assertThat(run.column("select id_ from act_hi_taskinst where root_proc_inst_id_ = ?"))
                .isEmpty();
        assertThat(tasksOfChildren(run)).isEmpty();
        assertThat(hosts.ovs.off()).contains("ovs-b1");
        assertThat(ups.stateAfterReport("campus")).isEqualTo("off");
    }

    @Test
    void cephGoesDownAndCountsAsOffWhileItsClientStaysOn() {
        ups.approveInAdvance("cluster=ceph&cluster=ovs&backend=true");

        report("ceph").until("the end", () -> lockedClusters().isEmpty());

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        assertThat(ups.stateAfterReport("ceph")).isEqualTo("off");
        assertThat(ups.stateAfterReport("vx")).isEqualTo("refused");
    }

    @Test
    void anApprovalOfAnEarlierReleaseCoversOnlyACleanPlan() {
        jdbc.sql("""
                insert into approval_in_advance (clusters, backend, reason, until, asked_by, asked_at, approved_by, approved_at)
                values ('hosts,ceph', false, 'batteries', :until, 'operator', :then, 'approver', :then)""")
                .param("until", OffsetDateTime.now().plusYears(20))
                .param("then", OffsetDateTime.now().minusDays(1))
                .update();
        hosts.ceph.answer("check-health", 1, "HEALTH_WARN: clock skew");

        report("hosts").endsAt("End_HostsAreOff");
        report("ceph").asks(PLAN);
    }

    @Test
    void aReportRejectsADraftAndMakesItsOwnPlan() {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        StoryRun draft = startOn("hosts", "hosts-shutdown", Map.of("leaveOut", "db-1"));
        draft.asks(PLAN);

        report("hosts").endsAt("End_HostsAreOff");

        assertThat(draft.decisions()).containsExactly("powersupply reject");
        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void neitherAClustersApprovalNorALateOneCoversTheSite() {
        ups.approveInAdvance("cluster=hosts&cluster=ceph&cluster=ovs");
        StoryRun run = report("campus");
        run.asks(PLAN);
        time.pass(Duration.ofSeconds(5));
        ups.approveInAdvance("cluster=campus");

        assertThat(ups.stateAfterReport("campus")).isEqualTo("refused");
        ups.poll();
        assertThat(run.questions()).containsExactly(PLAN);

        ups.reportBack("campus");
        ups.poll();
        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changedClusters()).isEmpty();
    }

    @Test
    void aClusterThatIsReportedBeforeItsSiteKeepsItsPlace() {
        ups.approveInAdvance("cluster=ceph&cluster=campus");

        JsonNode answer = ups.desk()
                .post("/power-failure?cluster=ceph&cluster=campus", null)
                .body();

        assertThat(answer.findValuesAsText("state")).containsExactly("running", "started");
        storyOf(answer.at("/0/run").asText()).endsAt(OFF);
        assertThat(hosts.changedClusters()).startsWith("hosts").contains("ceph");
    }

    @Test
    void aClusterCountsOnTheRunOfItsSiteOnlyIfThatWillTakeItDown() {
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun run = start(SHUTDOWN, Map.of("leaveOut", "ovs"));
        run.asks(PLAN);
        assertThat(ups.stateAfterReport("ceph")).isEqualTo("refused");

        runOf(run.approve(), "hosts").asks("Task_ResolveFailure");
        assertThat(ups.report("ceph").path("run").asText()).isEqualTo(run.id());
        assertThat(run.column("select subject from matter where kind = 'ALARM' and root_id = ?"))
                .hasSize(1);

        assertThat(control.skip(run.id(), "ceph", "operator", "still needed")).isEmpty();
        assertThat(ups.report("ceph").path("run").asText()).isEmpty();
    }

    @Test
    void aSiteDoesNotCountAsOffByARunThatLeftClustersOut() {
        StoryRun run = start(SHUTDOWN, Map.of("leaveOut", "ceph,ovs"));
        assertThat(ups.stateAfterReport("campus")).isEqualTo("running");
        run.approve().endsAt(OFF);
        ups.reportBack("campus");
        time.pass(Duration.ofHours(1));

        assertThat(ups.stateAfterReport("campus")).isEqualTo("started");
    }

    @Test
    void aWarningAtAClustersTurnRaisesAnAlarmAndOutlastsTheReturnOfThePower() {
        hosts.ceph.answer("check-unknown-clients", 1, "Not in the inventory\nobject: vms/ledger on db-1");
        ups.approveInAdvance("cluster=campus");
        StoryRun ceph = runOf(report("campus"), "ceph");
        ceph.asks(PLAN);

        ups.poll();
        assertThat(ceph.column("select subject from matter where kind = 'ALARM' and root_id = ?"))
                .hasSize(1);
        assertThat(ups.stateAfterReport("ceph")).isEqualTo("refused");

        ups.reportBack("campus");
        ups.poll();
        assertThat(ceph.questions()).containsExactly(PLAN);
        assertThat(hosts.ceph.changes()).isEmpty();
    }

    @Test
    void aSiteIsPlannedAgainWhenASilentBmcAnswers() {
        ups.approveInAdvance("cluster=campus");
        hosts.ceph.fault("ce-2", Fault.BMC_DEAD);
        StoryRun first = report("campus");
        first.asks(PLAN);
        ups.poll();

        hosts.ceph.fix("ce-2", Fault.BMC_DEAD);
        time.pass(Duration.ofSeconds(10));
        ups.poll();

        assertThat(first.decisions()).containsExactly("powersupply reject");
        storyOf(jdbc.sql("select root_id from lease where lock_key = 'campus'")
                        .query(String.class)
                        .single())
                .endsAt(OFF);
    }

    @Test
    void readinessWarnsOnceAShutdownHasOutlastedTheBattery() {
        assertThat(checkReadiness().answer()).isEqualTo(Readiness.Answer.READY);
        assertThat(readinesses.findAll())
                .singleElement()
                .extracting(Readiness::lastRunSeconds)
                .isNull();

        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun slow = start(SHUTDOWN, Map.of("leaveOut", "ceph,ovs")).approve();
        StoryRun.Question failure = runOf(slow, "hosts").asks("Task_ResolveFailure");
        time.pass(Duration.ofMinutes(11));
        hosts.apps.fix("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        failure.answer("retry");
        slow.endsAt(OFF);
        hosts.apps.nodes().forEach(hosts.apps::switchOnByHand);
        start(SHUTDOWN, Map.of("leaveOut", "ceph,ovs")).approve().endsAt(OFF);
        hosts.apps.nodes().forEach(hosts.apps::switchOnByHand);

        Readiness readiness = checkReadiness();
        assertThat(readiness.answer()).isEqualTo(Readiness.Answer.WARNINGS);
        assertThat(readiness.lastRunSeconds()).isGreaterThanOrEqualTo(660);
        assertThat(readiness.reason()).contains("battery lasts 10 min");
    }

    @Test
    void aPlanDuringWorkOnOneClusterSaysNothingAboutTheSite() {
        Run.start(port, "hosts-shutdown", Map.of("cluster", "hosts", "reason", "work"));

        planAsScheduled();

        assertThat(readinesses.findAll()).isEmpty();
    }

    private void planAsScheduled() {
        storyOf(starts.planOnly(SHUTDOWN, Map.of("cluster", "campus", "reason", "daily"), Starter.SCHEDULE))
                .endsAt("PlanReady");
    }

    private Readiness checkReadiness() {
        planAsScheduled();
        return readinesses.findByCluster("campus").get(0);
    }
}
