package io.quiesce.story.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.notifications.RunWordings;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.scenario.MovableClock;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The final check on plain hosts, and what it does alike in every stack. */
@Tag(Part.STORIES)
class HostsFinalCheckIT extends SeriesStory<ScriptedHosts> {

    private static final String BACK = "End_HostIsBack";

    @Autowired
    private RunWordings notifications;

    HostsFinalCheckIT() {
        super(ScriptedHosts::new);
    }

    private StoryRun rebooting(String node) {
        StoryRun run = start("hosts-reboot-host", Map.of("node", node)).approve();
        run.until("the reboot", () -> hosts.off().contains(node));
        return run;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undisturbedRunsDoNotWarn(boolean isDegraded) {
        if (isDegraded) {
            hosts.stopWorkload("ledger");
        }

        rebooting("db-1").endsWithoutLossAt(BACK);
        StoryRun shutdown = start("hosts-shutdown").approve();
        shutdown.endsAt("End_HostsAreOff");
        StoryRun restart = start("hosts-restart").approve().endsWithoutLossAt("End_HostsAreBack");

        assertThat(shutdown.page("live").hasNonNull("finalCheck")).isFalse();
        assertThat(restart.page("live").at("/finalCheck/beforeRun").asText()).isEqualTo(shutdown.id());
    }

    @Test
    void aLossIsInTheHeadlineTheNotificationAndTheRecord() {
        StoryRun run = rebooting("db-2");
        hosts.stopWorkload("ledger");

        run.endsWithWarningAt(BACK, "ledger on db-1");

        assertThat(run.compared(Verdict.lost)).containsExactly("application ledger db-1");
        assertThat(notifications.describeRun(run.id()).orElseThrow().ending()).contains("ledger on db-1");
        assertThat(run.page("record.json").at("/run/finalCheck/rows/0/name").asText())
                .isEqualTo("ledger");
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void theLossOfOneOfTwoApplicationsIsNotIntended() {
        hosts.application("shop", "db-1");
        saveInventory(inventory()
                .replaceFirst(
                        "(?m)^( *)- \\{ name: ledger,",
                        "$1- { name: shop, running: shop status, halt: shop stop, start: shop start }\n$0"));
        StoryRun run = rebooting("db-2");

        hosts.stopWorkload("shop");

        run.endsAt(BACK);
        assertThat(run.compared(Verdict.lost)).containsExactly("application shop db-1");
    }

    @Test
    void aRunOfOneHostAnswersOnlyForTheOpenChangesOfThatHost(@Autowired OpenChanges changes) {
        StoryRun run = rebooting("db-2");

        for (String node : List.of("", "db-1", "db-2")) {
            changes.open(run.id(), "hosts", OpenChange.of(node, OpenChange.DRAWN, "muted", "alerts are muted"));
        }

        run.endsAt(BACK);
        assertThat(run.compared(Verdict.lost)).containsExactly("change muted db-2");
    }

    @Test
    void aLossThatPassesDuringThePollIsNone() {
        StoryRun run = rebooting("db-2");
        hosts.stopWorkload("ledger");
        run.passes(BACK);
        assertThat(run.isLocked()).isTrue();
        assertThat(run.page("live").at("/answer/sentence").asText()).contains(FinalChecks.LABEL);

        hosts.startWorkload("ledger");

        run.endsWithoutLossAt(BACK);
    }

    @Test
    void aFirstProbeThatOutlastsTheTimeoutIsRepeated(@Autowired StoryWire wire, @Autowired MovableClock clock) {
        StoryRun run = rebooting("db-2");
        hosts.stopWorkload("ledger");
        wire.connect(hosts.sendingThrough((target, command) -> {
            if (target.node().equals("db-1") && command.line().contains("ledger status")) {
                clock.putForward(Duration.ofSeconds(70));
            }
            return hosts.run(target, command);
        }));
        run.until("the first probe", () -> run.notes().stream().anyMatch(note -> note.contains("The final check")));

        hosts.startWorkload("ledger");

        run.endsWithoutLossAt(BACK);
    }

    @Test
    void aRunCanBeAbortedDuringThePoll() {
        StoryRun run = rebooting("db-2");
        hosts.stopWorkload("ledger");
        run.passes(BACK);

        run.abort();

        run.endsAt("End_RebootAborted");
    }

    @Test
    void whatCannotBeReadIsAWarning() {
        StoryRun run = rebooting("db-2");
        hosts.loseCommands("db-1", "ledger status");

        run.endsWithWarningAt(BACK, "ledger", "unknown");

        assertThat(run.compared(Verdict.unknown)).containsExactly("application ledger db-1");
    }

    @Test
    void anOldPlanThatIsRenewedRenewsWhatWasInService() {
        hosts.stopWorkload("ledger");
        StoryRun run = start("hosts-reboot-host", Map.of("node", "db-2"));
        run.asks("Task_ApprovePlan");
        hosts.startWorkload("ledger");
        time.pass(PLAN_AGES);

        run.approve().endsWithoutLossAt(BACK);

        assertThat(run.compared(Verdict.same)).contains("application");
    }

    @Test
    void aRunWithoutASnapshotGetsOnlyANote() {
        StoryRun run = rebooting("db-2");
        jdbc.sql("delete from memo where name = 'final check'").update();
        hosts.stopWorkload("ledger");

        run.endsAt(BACK);

        assertThat(run.page("live").at("/run/owed")).isEmpty();
        assertThat(run.notes()).anyMatch(note -> note.contains("nothing to compare with"));
    }

    @Test
    void aSeriesEndsWithoutAQuestionAfterALossInItsLastTurn() {
        StoryRun run = start("hosts-rolling-reboot").approve();
        run.until("the last reboot", () -> hosts.off().contains("db-2"));
        hosts.stopWorkload("ledger");

        run.endsWithWarningAt(DONE, "db-2", "ledger");
    }
}
