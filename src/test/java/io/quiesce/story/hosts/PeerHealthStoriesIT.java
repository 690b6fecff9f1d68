package io.quiesce.story.hosts;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The health line of each host counts the other members, so it notices each drain. */
@Tag(Part.STORIES)
class PeerHealthStoriesIT extends SeriesStory<PeerHealthStoriesIT.Grid> {

    private static final String REBOOT = "hosts-reboot-host";
    private static final String BACK = "End_HostIsBack";
    private static final Map<String, Object> PATCH_G_1 = Map.of("node", "g-1", "patch", true);

    PeerHealthStoriesIT() {
        super(Grid::new);
    }

    /** One missing member is a warning, and two are critical. */
    static final class Grid extends ScriptedCluster {

        private final Map<String, Instant> drainedAt = new HashMap<>();
        private final Map<String, Runnable> during = new HashMap<>();
        private volatile Duration lag = Duration.ZERO;

        Grid(Clock clock) {
            super("grid", clock, "g-1", "g-2", "g-3", "g-4", "g-5");
            application("cron", "g-1");
            nodes().forEach(this::startWorkload);
            on("member status", (node, line) -> exits(runs(node) ? 0 : 3, ""));
            on("member stop", (node, line) -> {
                stopWorkload(node);
                drainedAt.put(node, clock.instant());
                return changed("halt", node);
            });
            on("member start", (node, line) -> {
                startWorkload(node);
                drainedAt.remove(node);
                return changed("start", node);
            });
            on("count-members", (node, line) -> {
                List<String> missing = nodes().stream()
                        .filter(peer -> !peer.equals(node) && isMissed(peer))
                        .map(peer -> "object: " + peer + "\n")
                        .toList();
                String text = "Missing members: %d%n%s".formatted(missing.size(), String.join("", missing));
                return has(node, Fault.UNHEALTHY)
                        ? new Exited(2, Output.of("No database\n"), Output.EMPTY)
                        : new Exited(Math.min(missing.size(), 2), Output.of(text), Output.EMPTY);
            });
        }

        private boolean isMissed(String peer) {
            if (drainedAt.containsKey(peer)) {
                return !timeOn(peer).isBefore(drainedAt.get(peer).plus(lag));
            }
            return !isUp(peer) || !runs(peer);
        }

        @Override
        public synchronized CommandResult run(Target target, Command command) {
            CommandResult result = super.run(target, command);
            during.forEach((words, event) -> {
                if (command.kind().isChange() && command.line().contains(words)) {
                    event.run();
                }
            });
            return result;
        }

        synchronized void during(String words, Runnable event) {
            during.put(words, event);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, '', true, 0",
        "2, '', false, 0",
        "2, rack, true, 0",
        "3, '', true, 25",
        "4, rack, false, 25",
        "5, rack, true, 0"
    })
    void aHealthyClusterRollsWithoutAQuestion(int size, String batchBy, boolean patch, int lagSeconds) {
        hosts.lag = Duration.ofSeconds(lagSeconds);
        // a patch takes longer than the lag
        hosts.during("install-updates", () -> hosts.drainedAt.replaceAll((node, at) -> Instant.EPOCH));
        List<String> used = hosts.nodes().subList(0, size);
        String unused = String.join(",", hosts.nodes().subList(size, 5));

        start("hosts-rolling-reboot", Map.of("leaveOut", unused, "batchBy", batchBy, "patch", patch))
                .approve()
                .endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactlyInAnyOrderElementsOf(used);
    }

    /** The health line is purely local, and only g-1 needs its reboot. */
    private StoryRun patchOfRackA() {
        hosts.on(
                "count-members",
                (node, line) -> new Exited(
                        hosts.runs(node) && !hosts.has(node, Fault.UNHEALTHY) ? 0 : 2,
                        Output.of("Local member\n"),
                        Output.EMPTY));
        hosts.on(
                "needs-reboot",
                (node, line) -> ScriptedCluster.exits(
                        node.equals("g-1") && hosts.changes("reboot").isEmpty() ? 0 : 1, ""));
        Map<String, Object> options =
                Map.of("onlyNodes", "g-1,g-2", "batchBy", "rack", "patch", true, "onlyIfNeeded", true);
        return start("hosts-rolling-reboot", options).approve();
    }

    @Test
    void aHostOfTheBatchThatNeedsNoRebootIsNotMissed() {
        patchOfRackA().endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("g-1");
    }

    @Test
    void theRestOfABatchStopsForAPeerThatFellSickDuringThePatch() {
        hosts.during("install-updates", () -> hosts.fault("g-3", Fault.UNHEALTHY));

        StoryRun batch = child(patchOfRackA(), "rack a");

        batch.endsAt("End_HostWasNotRebooted");
        assertThat(batch.notes()).anyMatch(note -> note.contains("g-3") && note.contains("undoes the drain"));
        assertThat(batch.openChanges()).isEmpty();
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void theHookMayBeWhatThePeersNotice() {
        hosts.during("depool", () -> hosts.drainedAt.put("g-1", hosts.timeOn("g-1")));

        start(REBOOT, PATCH_G_1).approve().endsAt(BACK);
    }

    @Test
    void aCopyMayDrainByACommandThatItDoesNotMark() throws IOException {
        hosts.on("leave", (node, line) -> {
            hosts.drainedAt.put(node, hosts.timeOn(node));
            return hosts.changed("leave", node);
        });
        String copy = new EditedRunbook(REBOOT)
                .call("Call_HealthBefore", "Leave", "run-command", "nodes", "node", "command", "leave")
                .deploy(engine());

        start(copy, PATCH_G_1).approve().endsAt(BACK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member stop", "install-updates"})
    void aPeerThatDiesPreventsTheReboot(String command) {
        hosts.during(command, () -> hosts.cutPower("g-2"));
        StoryRun run = start(REBOOT, PATCH_G_1).approve();

        // the host runs again, and its own health line misses the peer
        StoryRun.Question health = run.failsAt("Task_CheckByCommand");
        assertThat(run.openChanges()).noneMatch(change -> change.contains("application"));

        hosts.switchOnByHand("g-2");
        health.answer("retry");
        run.endsAt("End_HostWasNotRebooted");
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aPeerThatFailsJustAfterTheDrainDoesNotBecomeTheBaseline() {
        hosts.during("member stop", () -> hosts.fault("g-2", Fault.UNHEALTHY));
        StoryRun run = start(REBOOT, PATCH_G_1).approve();

        run.endsAt("End_HostWasNotRebooted");

        assertThat(run.notes()).anyMatch(note -> note.contains("No database") && note.contains("'object: g-1'"));
        assertThat(hosts.changes()).doesNotContain("patch g-1", "reboot g-1");
    }

    @Test
    void healthThatGotWorseDuringThePatchPreventsTheReboot() {
        hosts.during("install-updates", () -> hosts.fault("g-2", Fault.UNHEALTHY));

        start(REBOOT, PATCH_G_1).approve().endsAt("End_HostWasNotRebooted");

        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void healthThatGotWorseBeforeTheDrainCounts() {
        StoryRun run = start(REBOOT, PATCH_G_1);
        run.asks("Task_ApprovePlan");
        hosts.fault("g-2", Fault.UNHEALTHY);

        run.approve().failsAt("Task_ActByCommand").because(CANNOT_SPARE);

        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"hosts-reboot-host, End_HostIsBack", "hosts-restart, End_HostsAreBack"})
    void aRunRepairsWhatAnAbandonedOneHasDrained(String runbook, String end) {
        hosts.fault("g-1", Fault.REFUSES_REBOOT);
        StoryRun run = start(REBOOT, PATCH_G_1).approve();
        run.failsAt("Task_RebootHosts").answer("abandon");
        run.endsAt("End_RebootAbandoned");
        hosts.fix("g-1", Fault.REFUSES_REBOOT);

        start(runbook, runbook.equals(REBOOT) ? PATCH_G_1 : Map.of()).approve().endsAt(end);

        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void someHostsArePoweredOffInTurnWithoutAQuestion() throws IOException {
        String copy = new EditedRunbook("hosts-shutdown")
                .replace("sourceExpression=\"all\"", "sourceExpression=\"g-1\"")
                .call("Call_Hosts", "Halt", "stop-applications", "nodes", "g-2")
                .call("Halt", "Off", "shut-down-hosts", "nodes", "g-2")
                .deploy(engine());

        start(copy).approve().endsAt("End_HostsAreOff");

        assertThat(hosts.off()).containsExactly("g-1", "g-2");
    }

    @Test
    void whatTheRunHasStoppedOnAHostThatStaysOnDoesNotCount() throws IOException {
        hosts.stopWorkload("g-2");
        String copy = new EditedRunbook("hosts-shutdown")
                .replace("sourceExpression=\"all\"", "sourceExpression=\"g-2\"")
                .call("Call_Applications", "Halt", "stop-applications", "nodes", "g-3")
                .deploy(engine());

        start(copy).approve().endsAt("End_HostsAreOff");

        assertThat(hosts.changes()).contains("halt g-3", "shutdown g-2");
    }

    @Test
    void aShutdownAndItsRestartAskNothing() {
        start("hosts-shutdown").approve().endsAt("End_HostsAreOff");
        hosts.nodes().forEach(hosts::switchOnByHand);

        start("hosts-restart").approve().endsAt("End_HostsAreBack");

        assertThat(hosts.nodes()).allMatch(hosts::runs);
    }
}
