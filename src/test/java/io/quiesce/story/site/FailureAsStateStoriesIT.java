package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.Output;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hosts change during a power failure, and nobody reports that. */
@Tag(Part.STORIES)
class FailureAsStateStoriesIT extends BatteryStory {

    private static final String FAILURE = "Task_ResolveFailure";

    private StoryRun heldUpInFirstTier(String ifNotReady) {
        ups.approveInAdvance("cluster=campus" + ifNotReady);
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun site = report("campus");
        runOf(site, "hosts").asks(FAILURE);
        return site;
    }

    @Test
    void theSiteRepeatsTheWarningsOfItsClusters() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.ovs.cutPower("ovs-e1");
        StoryRun site = report("campus");

        untilUnlocked(site);

        assertThat(site.page("live").at("/cluster/cautions").findValuesAsText("node"))
                .contains("ovs-e1");
    }

    @Test
    void afterAnEmptyBatteryOnlyANewReportShutsAnythingDown() {
        StoryRun site = heldUpInFirstTier(GO_ON);

        Stream.of(hosts.apps, hosts.ceph, hosts.ovs)
                .forEach(cluster -> cluster.nodes().forEach(cluster::rebootByHand));
        hosts.apps.fix("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        ups.restartEngine();
        passUnattended(12);

        assertThat(hosts.changedClusters()).containsOnly("hosts");
        assertThat(site.notes()).anyMatch(note -> note.startsWith("The power may be back"));

        ups.report("campus");
        untilUnlocked(site);

        site.endsAt("End_ShutdownAborted");
        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @ParameterizedTest
    @CsvSource({"29, true, true", "31, true, false", "31, false, true", "361, false, false"})
    void aLongShutdownGoesOnUnlessItsReportIsTooOld(int minutes, boolean restarts, boolean goesOn) {
        StoryRun site = heldUpInFirstTier("");
        time.pass(Duration.ofMinutes(minutes));
        if (restarts) {
            ups.restartEngine();
        }
        hosts.apps.fix("db-1", Fault.APPLICATION_DOES_NOT_STOP);

        runOf(site, "hosts").asks(FAILURE).answer("retry");
        passUnattended(2);

        assertThat(hosts.changedClusters().contains("ceph")).isEqualTo(goesOn);
    }

    @Test
    void anApplicationThatWillNotStopHoldsUpItsHostAndTheNextTier() {
        heldUpInFirstTier(GO_ON);

        JsonNode answer = ups.report("campus");

        assertThat(hosts.apps.off()).containsExactly("db-2");
        assertThat(hosts.changedClusters()).containsOnly("hosts");
        assertThat(answer.path("state").asText()).isEqualTo("refused");
        assertThat(answer.path("text").asText()).contains("db-1", "ledger could not be stopped");
    }

    @Test
    void aHostThatFallsSilentIsLeftOutButDoesNotCountAsOff() {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        hosts.apps.on("ledger stop", (node, line) -> {
            hosts.apps.fault("db-1", Fault.UNREACHABLE);
            hosts.apps.fault("db-1", Fault.BMC_DEAD);
            return new ConnectionLost("the connection was reset", Output.EMPTY, Output.EMPTY);
        });
        StoryRun run = report("hosts");

        passUnattended(3);

        run.endsAt("End_HostsAreOff");
        assertThat(run.ending()).contains("1 node was skipped");
        assertThat(hosts.apps.off()).containsExactly("db-2");
        assertThat(ups.stateAfterReport("hosts")).isEqualTo("refused");
    }

    @Test
    void aHostThatWasLeftOutGoesDownWhileTheRestOfItsSiteStillWaits() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.apps.fault("db-2", Fault.UNREACHABLE);
        hosts.ceph.answer("check-unknown-clients", 1, "Not in the inventory");
        StoryRun site = report("campus");
        runOf(site, "ceph").asks(PLAN);

        hosts.apps.fix("db-2", Fault.UNREACHABLE);
        passUnattended(2);

        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
        assertThat(site.isLocked()).isTrue();
    }

    @Test
    void aFencedHostRaisesNoDoubtOnceItsPeersAreOff() {
        heldUpInFirstTier(GO_ON);
        hosts.apps.rebootByHand("db-2");
        passUnattended(1);

        hosts.apps.cutPower("db-1");
        passUnattended(6);

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFlushedNodeThatDiesIsLeftOutAndIsFlushedAgainIfItComesBackWithAGuest(boolean comesBack) {
        ups.approveInAdvance("cluster=ovs" + GO_ON);
        hosts.ovs.fault("ovs-e1", Fault.INHIBITOR);
        hosts.ovs.fault("ovs-e2", Fault.INHIBITOR);
        report("ovs").passes("Task_DeleteSnapshots");
        hosts.ovs.cutPower("ovs-e1");
        passUnattended(1);

        if (comesBack) {
            hosts.ovs.switchOnByHand("ovs-e1");
            hosts.ovs.startWorkload("web01");
        }
        hosts.ovs.fix("ovs-e2", Fault.INHIBITOR);
        passUnattended(3);

        assertThat(hosts.ovs.off()).contains("ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");
        assertThat(hosts.ovs.runs("web01")).isFalse();
        assertThat(hosts.ovs.writes.isUnflushed("ovs-e1")).isFalse();
    }

    @Test
    void aRestartIsLeftAloneAlthoughNobodyHasReportedThePowerBack() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.apps.fault("db-2", Fault.UNREACHABLE);
        untilUnlocked(report("campus"));

        StoryRun restart = start("site-restart");
        hosts.apps.fix("db-2", Fault.UNREACHABLE);
        passUnattended(1);
        untilUnlocked(restart.approve());
        passUnattended(1);

        restart.endsAt("End_SiteIsBack");
        assertThat(List.of(hosts.apps, hosts.ceph, hosts.ovs))
                .allMatch(cluster -> cluster.off().isEmpty());
    }

    @Test
    void nothingIsSentBeforeAFailureOrOnceTheClusterIsOff() {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        assertSendsNothing();

        untilUnlocked(report("hosts"));
        passUnattended(1);

        assertSendsNothing();
    }

    private void assertSendsNothing() {
        String count = "select count(*) from command";
        long before = jdbc.sql(count).query(Long.class).single();
        passUnattended(2);
        assertThat(jdbc.sql(count).query(Long.class).single()).isEqualTo(before);
    }
}
