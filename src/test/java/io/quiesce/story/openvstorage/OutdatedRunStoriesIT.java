package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.row.RunRow;
import io.quiesce.runbooks.OutdatedRuns;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.release.StoredRunbooks;
import io.quiesce.story.RedrawnRunbooks;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** An upgrade meets runs that it cannot continue. */
@Tag(Part.STORIES)
class OutdatedRunStoriesIT extends SeriesStory<ScriptedOpenVStorage> {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String RESTART = "open-vstorage-restart";
    private static final String COMMANDS = "select command_id from command where root_id = ? order by no";

    @Autowired
    private OutdatedRuns outdated;

    OutdatedRunStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    /** Marks the run as a migration does, and expects its end to send nothing. */
    private void upgrade(StoryRun run) {
        List<String> sent = run.column(COMMANDS);
        jdbc.sql("update run set is_outdated = true where id = ?")
                .param(run.id())
                .update();

        outdated.endAll();

        run.until(
                "its clean-up",
                () -> run.column("select state from lease where root_id = ? and state <> 'unknown'")
                        .isEmpty());
        assertThat(run.column(COMMANDS)).isEqualTo(sent);
    }

    @Test
    void theRestartThatAShutdownInItsFlushOffersBringsEveryGuestBack() {
        hosts.fault("ovs-m2", Fault.FROZEN_FLUSH);
        StoryRun down = start(SHUTDOWN, Map.of("drainLimit", "PT10S")).approve();
        down.asks("Task_DecideLongFlush");

        upgrade(down);

        down.endsAt(RunRow.ABORTED);
        assertThat(down.ending()).startsWith("Aborted by the upgrade").contains("had yet to be undone");
        assertThat(down.notes()).anyMatch(note -> note.startsWith("Still in effect") && note.contains("web01"));
        assertThat(hosts.off()).isEmpty();
        hosts.fix("ovs-m2", Fault.FROZEN_FLUSH);
        down.until(
                "the offer",
                () -> down.page("live").at("/cluster/button/runbook").asText().equals(RESTART));
        StoryRun restart = start(RESTART);
        restart.approve().endsAt("End_EnvironmentIsBack");
        assertThat(hosts.changes("vm-start")).contains("web01", "db01");
        assertThat(restart.openChanges()).isEmpty();
    }

    @Test
    void aRunPastItsPointOfNoReturnKeepsTheCluster() {
        hosts.fault("ovs-e1", Fault.HANGS_IN_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();
        run.until("the request", () -> hosts.changes("shutdown").contains("ovs-e1"));

        upgrade(run);

        run.endsLockedAt(RunRow.ABORTED);
    }

    @Test
    void aChangeThatMayStillRunKeepsTheCluster() {
        hosts.loseCommands(hosts.homeOf("web01"), "virsh shutdown");
        StoryRun run = start(SHUTDOWN).approve();
        run.until(
                "the lost answer",
                () -> run.column("select outcome from command where root_id = ?")
                        .contains("connection lost"));

        upgrade(run);

        run.endsLockedAt(RunRow.ABORTED);
        assertThat(run.notes()).anyMatch(note -> note.contains("may still be running"));
    }

    @Test
    void aSeriesEndsWithItsTurn() {
        hosts.nodes().forEach(node -> hosts.fault(node, Fault.FROZEN_FLUSH));
        StoryRun series = start("open-vstorage-rolling-reboot").approve();
        series.until("a turn", () -> !children(series, false).isEmpty());

        upgrade(series);

        series.endsAt(RunRow.ABORTED);
        assertThat(series.column("select ending from run where parent_id = ? and kind = 'MAINTENANCE'"))
                .singleElement()
                .asString()
                .contains("its series cannot go on");
    }

    @Test
    void aRunGoesOnUnlessItsDiagramHasAnOutdatedForm(ApplicationContext beans) {
        StoryRun current = start(SHUTDOWN);
        current.asks("Task_ApprovePlan");
        outdated.endAll();
        current.asks("Task_ApprovePlan").answer("reject");
        current.endsAt("End_PlanWasRejected");
        RedrawnRunbooks runbooks = new RedrawnRunbooks(beans);
        try {
            runbooks.deployUnchecked(Shipped.edited(
                    Shipped.runbook(SHUTDOWN),
                    "processes/flush-volumes.bpmn",
                    text -> text.replace("<camunda:property name=\"questionType\" value=\"long-wait\" />", "")));
            StoryRun run = start(SHUTDOWN);
            run.asks("Task_ApprovePlan");
            runbooks.store(Shipped.runbook(SHUTDOWN));
            // a new server has checked no version yet
            ((Map<?, ?>) ReflectionTestUtils.getField(beans.getBean(StoredRunbooks.class), "checked")).clear();

            outdated.endAll();

            run.until("its clean-up", () -> !run.isLocked());
            assertThat(run.ending()).contains("outdated-form");
        } finally {
            runbooks.removeAll();
        }
    }
}
