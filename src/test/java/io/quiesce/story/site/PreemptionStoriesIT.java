package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The power fails while other runs hold the locks. */
@Tag(Part.STORIES)
class PreemptionStoriesIT extends BatteryStory {

    private static final String SERIES = "hosts-rolling-reboot";
    private static final String OUTRANKS = "Its shutdown takes priority over this run.";

    private final AtomicBoolean patchHangs = new AtomicBoolean(true);

    /** Returns a series whose first host is being patched. */
    private StoryRun patching() {
        hosts.apps.on(
                "install-updates",
                (node, line) -> patchHangs.get()
                        ? new TimedOut(Duration.ofSeconds(1), Output.EMPTY, Output.EMPTY, 1)
                        : hosts.apps.changed("patch", node));
        StoryRun series = startOn("hosts", SERIES, Map.of("patch", true)).approve();
        series.until(
                "the patch",
                () -> !jdbc.sql("select * from open_change where kind = 'patch'")
                        .query()
                        .listOfRows()
                        .isEmpty());
        return series;
    }

    @ParameterizedTest
    @ValueSource(strings = {"hosts", "campus"})
    void aPlanThatNobodyHasApprovedIsRejected(String name) {
        ups.approveInAdvance("cluster=" + name);
        StoryRun series = startOn("hosts", SERIES, Map.of());
        series.asks(PLAN);

        StoryRun shutdown = report(name);
        untilUnlocked(shutdown);

        series.endsAt("End_PlanWasRejected");
        assertThat(series.page("live").path("decisions").findValuesAsText("comment"))
                .singleElement()
                .asString()
                .contains(OUTRANKS);
        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void aSeriesPutsItsNodeBackWithoutARebootAndTheShutdownFollowsByItself() {
        ups.approveInAdvance("cluster=hosts");
        StoryRun series = patching();

        JsonNode outcome = ups.report("hosts");
        patchHangs.set(false);
        untilUnlocked(series);

        assertThat(outcome.path("state").asText()).isEqualTo("refused");
        assertThat(outcome.path("text").asText()).contains(series.id(), "starts automatically");
        series.endsAt("End_RebootAborted");
        assertThat(series.notes()).anyMatch(note -> note.contains(OUTRANKS));
        assertThat(hosts.apps.changes()).startsWith("halt ledger", "patch db-1", "start ledger", "halt ledger");
        assertThat(hosts.apps.changes("reboot")).isEmpty();
        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void afterFiveMinutesASeriesEndsAndTheNodeThatIsBeingPatchedStaysOn() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        StoryRun series = patching();

        StoryRun site = report("campus");
        time.pass(Duration.ofMinutes(4));
        ups.poll();
        assertThat(series.decisions()).containsExactly("operator approve");
        untilUnlocked(site);

        series.endsAt("End_RebootAborted");
        assertThat(hosts.apps.stopsOfTurns(series.id())).doesNotContain("db-1");
        assertThat(hosts.apps.off()).containsExactly("db-2");
        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @Test
    void aHostThatWasLeftOutGoesDownWhenItsPatchEnds() {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        StoryRun series = patching();
        hosts.apps.on("job=.*", (node, line) -> ScriptedCluster.prints(patchHangs.get() ? "running" : "ended"));
        ups.report("hosts");
        untilUnlocked(series);
        assertThat(ups.report("hosts").path("repeat").asBoolean()).isTrue();
        time.pass(Duration.ofMinutes(40));
        assertThat(hosts.apps.off()).containsExactly("db-2");

        patchHangs.set(false);
        passUnattended(2);

        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
        assertThat(ups.stateAfterReport("hosts")).isEqualTo("off");
    }

    @Test
    void aNodeThatDoesNotComeBackKeepsNoLock() {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        hosts.apps.fault("db-1", Fault.HANGS_IN_BOOT);
        hosts.apps.fault("db-1", Fault.REBOOT_UNANSWERED);
        StoryRun reboot =
                startOn("hosts", "hosts-reboot-host", Map.of("node", "db-1")).approve();
        reboot.until("the reboot", () -> !hosts.apps.changes("reboot").isEmpty());

        ups.report("hosts");
        untilUnlocked(reboot);

        reboot.endsAt("End_RebootAborted");
        assertThat(hosts.apps.off()).containsExactly("db-2");
    }

    @Test
    void aHostThatIsBeingSwitchedOnIsPutBackAndThenShutDownWithTheOthers() {
        ups.approveInAdvance("cluster=ceph" + GO_ON);
        startOn("ceph", "ceph-stop-host", Map.of("node", "ce-4")).approve().endsAt("End_HostIsOff");
        hosts.ceph.fault("ce-4", Fault.HANGS_IN_BOOT);
        StoryRun start =
                startOn("ceph", "ceph-start-host", Map.of("node", "ce-4")).approve();
        start.until("the power-on", () -> hosts.ceph.off().isEmpty());

        ups.report("ceph");
        passUnattended(2);
        hosts.ceph.fix("ce-4", Fault.HANGS_IN_BOOT);
        hosts.ceph.rebootByHand("ce-4");
        untilUnlocked(start);

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        start.endsAt("End_HostIsBack");
    }

    @Test
    void otherClustersOfTheTierDoNotWaitForABusyOne() {
        ups.approveInAdvance("cluster=campus");
        hosts.ceph.fault("ce-2", Fault.HANGS_IN_BOOT);
        StoryRun reboot =
                startOn("ceph", "ceph-reboot-host", Map.of("node", "ce-2")).approve();
        reboot.until("the reboot", () -> !hosts.ceph.changes("reboot").isEmpty());

        StoryRun site = report("campus");
        unattended(site, "Open vStorage to go off", () -> hosts.ovs.off().contains("ovs-m1"));

        assertThat(reboot.isLocked()).isTrue();
        hosts.ceph.fix("ce-2", Fault.HANGS_IN_BOOT);
        hosts.ceph.rebootByHand("ce-2");
        untilUnlocked(site);
        site.endsAt(OFF);
        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @Test
    void aSecondFailureEndsTheRestartAndTheClustersThatAreStillOffCountAsDone() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        untilUnlocked(report("campus"));
        ups.reportBack("campus");
        hosts.ceph.fault("ce-2", Fault.HANGS_IN_BOOT);
        StoryRun restart = start("site-restart", Map.of("leaveOut", "ovs")).approve();
        restart.until("Ceph", () -> hosts.ceph.off().isEmpty());
        time.pass(Duration.ofMinutes(1));

        assertThat(ups.stateAfterReport("campus")).isEqualTo("refused");
        untilUnlocked(restart);

        restart.endsAt("End_RestartAborted");
        assertThat(hosts.apps.changes("power-on")).isEmpty();
        assertThat(hosts.ceph.off()).containsExactly("ce-1", "ce-3", "ce-4");
    }

    @Test
    void aSiteJoinsTheShutdownOfOneOfItsClusters() {
        ups.approveInAdvance("cluster=campus");
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun own = startOn("hosts", "hosts-shutdown", Map.of()).approve();
        StoryRun.Question failure = own.asks("Task_ResolveFailure");

        StoryRun site = report("campus");
        unattended(site, "its approval", () -> !site.decisions().isEmpty());
        assertThat(hosts.ceph.changes()).isEmpty();
        hosts.apps.fix("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        failure.answer("retry");

        untilUnlocked(site);
        own.endsAt("End_HostsAreOff");
        site.endsAt(OFF);
    }

    @ParameterizedTest
    @CsvSource({"other, true", "shutdown, false", "'', true"})
    void aCopyOfTheShutdownYieldsUnlessItDeclaresThatPurpose(String purpose, boolean yields) throws IOException {
        String copy = "hosts-shutdown-as" + purpose;
        String diagram = Files.readString(Path.of("processes/hosts-shutdown.bpmn"))
                .replace("\"hosts-shutdown\"", '"' + copy + '"')
                .replace("\"runPurpose\" value=\"shutdown", "\"runPurpose\" value=\"" + purpose);
        engine().deploy(copy, Map.of(copy + ".bpmn", diagram));
        ups.approveInAdvance("cluster=hosts");
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun run = startOn("hosts", copy, Map.of()).approve();
        run.asks("Task_ResolveFailure");

        ups.report("hosts");
        passUnattended(1);

        assertThat(holderOf("hosts").id().equals(run.id())).isNotEqualTo(yields);
    }

    @Test
    void whenThePowerReturnsNothingResumesAndNoShutdownBegins() {
        ups.approveInAdvance("cluster=hosts");
        StoryRun series = patching();

        ups.report("hosts");
        ups.reportBack("hosts");
        patchHangs.set(false);
        untilUnlocked(series);

        series.endsAt("End_RebootAborted");
        assertThat(hosts.apps.changes()).containsExactly("halt ledger", "patch db-1", "start ledger");
    }

    @Test
    void withoutAnApprovalNoRunEndsAndNoRebootBeginsUntilAPersonSaysSo() {
        StoryRun series = patching();

        assertThat(ups.stateAfterReport("campus")).isEqualTo("refused");
        patchHangs.set(false);
        StoryRun.Question held =
                runOf(series, "hosts").failsAt("Task_RebootHosts", "db-1").because(StepFailureReason.ON_BATTERY);
        ups.poll();

        assertThat(hosts.apps.changes("reboot")).isEmpty();
        held.answer("retry");
        series.until("the reboot", () -> !hosts.apps.changes("reboot").isEmpty());
    }

    @Test
    void withoutAnApprovalARunGoesOnOnceThePowerIsBack() {
        StoryRun reboot = startOn("hosts", "hosts-reboot-host", Map.of("node", "db-1"));
        reboot.asks(PLAN);
        ups.report("hosts");
        reboot.approve();
        time.pass(Duration.ofMinutes(1));
        assertThat(hosts.apps.changes()).isEmpty();

        ups.reportBack("hosts");

        reboot.endsAt("End_HostIsBack");
    }
}
