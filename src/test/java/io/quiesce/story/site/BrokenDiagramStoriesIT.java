package io.quiesce.story.site;

import static io.quiesce.story.RedrawnRunbooks.deleteArrowFrom;
import static io.quiesce.story.RedrawnRunbooks.leadArrowFrom;
import static io.quiesce.story.RedrawnRunbooks.redraw;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.release.StoredRunbooks;
import io.quiesce.scenario.Desk;
import io.quiesce.story.RedrawnRunbooks;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/** A diagram whose arrows are wrong has got past the deployment, as under release 1.4.0. */
@Tag(Part.STORIES)
class BrokenDiagramStoriesIT extends BatteryStory {

    private static final String OVS = "open-vstorage-shutdown";
    private static final String HOSTS = "hosts-shutdown";
    private static final String FAILED = "Failed";

    @Autowired
    private StoredRunbooks stored;

    private RedrawnRunbooks runbooks;

    @BeforeEach
    void connect(ApplicationContext beans) {
        runbooks = new RedrawnRunbooks(beans);
    }

    @AfterEach
    void returnToShipped() {
        runbooks.removeAll();
    }

    private StoryRun runUnchecked(String cluster, String runbook, String process, Consumer<Sketch> edit) {
        runbooks.deployUnchecked(redraw(runbook, process, edit));
        return startOn(cluster, runbook, Map.of());
    }

    private static void assertFails(StoryRun run, String why) {
        run.until("the end of its clean-up", () -> !run.isLocked());
        run.endsAt(FAILED);
        JsonNode answer = run.page("live").path("answer");
        assertThat(answer.path("word").asText()).isEqualTo(FAILED);
        assertThat(answer.path("headline").asText())
                .contains("Did not finish, because " + why)
                .doesNotContain("not powered off");
        assertThat(run.column("select text from audit_event where run_id = ? and kind = 'run-ended'"))
                .singleElement(STRING)
                .contains("The run ended: Failed", why);
    }

    private static List<String> plannedSteps(StoryRun run) {
        return run.asks(PLAN).shows("planView").path("steps").findValuesAsText("what");
    }

    @Test
    void aMissingArrowInASubProcessFailsTheRunAndShortensThePlan() {
        StoryRun run = runUnchecked("ovs", OVS, OVS, deleteArrowFrom("Call_StopVirtualMachines"));
        assertThat(plannedSteps(run)).isNotEmpty().noneMatch(step -> step.matches("(?i).*(flush|power off).*"));

        assertFails(run.approve(), "no arrow leaves 'Stop virtual machines' in " + OVS);

        assertThat(hosts.ovs.off()).isEmpty();
        assertThat(run.openChanges()).isNotEmpty();
    }

    @Test
    void aPhaseWithoutAnEndEventStopsTheRunBeforeTheNextPhase() {
        StoryRun run = runUnchecked(
                "hosts",
                HOSTS,
                "stop-applications",
                sketch -> sketch.turnInto("intermediateThrowEvent", sketch.byId("End_Done")));

        assertFails(run.approve(), "no arrow leaves");

        assertThat(hosts.apps.changes()).containsExactly("halt ledger");
    }

    @Test
    void aRunWithoutAnEndEventHasFailed() {
        assertFails(
                runUnchecked("hosts", HOSTS, HOSTS, deleteArrowFrom("SubProcess_Work"))
                        .approve(),
                "no arrow leaves");
    }

    @Test
    void anArrowStraightToOffCannotSaySo() {
        StoryRun run = runUnchecked("ovs", OVS, OVS, leadArrowFrom("Task_RenewOldPlan", "End_EnvironmentIsOff"));

        assertFails(run.approve(), "ovs-m1, ovs-m2, ovs-m3, ovs-e1 and ovs-e2 are not off");
    }

    @Test
    void aShutdownWithoutItsPowerOffPassesTheRulesAndFails() {
        runbooks.deploy(Shipped.without(
                redraw(HOSTS, HOSTS, sketch -> sketch.takeOut(sketch.byId("Call_Hosts"))),
                "processes/shut-down-hosts.bpmn"));

        assertFails(startOn("hosts", HOSTS, Map.of()).approve(), "db-1 and db-2 are not off");
    }

    @Test
    void theHeadlineNamesTheNodesThatAreStillOnOnce() {
        StoryRun run = runUnchecked("ovs", OVS, OVS, sketch -> sketch.takeOut(sketch.byId("Call_PowerOffMasters")));

        assertFails(run.approve(), "ovs-m1, ovs-m2 and ovs-m3 are not off");
    }

    @Test
    void anEarlierShutdownProvesNothingOfHostsThatThisRunHasNotSeen() {
        startOn("hosts", HOSTS, Map.of()).approve().endsAt("End_HostsAreOff");
        hosts.apps.nodes().forEach(hosts.apps::switchOnByHand);
        time.pass(Duration.ofMinutes(1));

        assertFails(
                runUnchecked("hosts", HOSTS, HOSTS, leadArrowFrom("Task_TakeLease", "End_HostsAreOff")),
                "db-1 and db-2 are not off");
    }

    @Test
    void aHostThatNoStepSelectsIsNamedAsStayingOn() {
        runbooks.deploy(redraw(
                HOSTS,
                HOSTS,
                sketch -> Sketch.within(sketch.byId("Call_Hosts"), "in").stream()
                        .filter(in -> in.getAttribute("target").equals("nodes"))
                        .forEach(in -> in.setAttribute("sourceExpression", "standby"))));

        StoryRun run = startOn("hosts", HOSTS, Map.of()).approve();

        run.endsWithWarningAt("End_HostsAreOff", "1 node was not powered off");
        assertThat(run.notes())
                .contains("Not powered off, because it is not selected by any step of the runbook: db-1.");
    }

    @Test
    void theShippedShutdownsNameTheNodesThatStayOnAndEndGreen() {
        for (Map.Entry<String, String> each :
                Map.of("ovs", OVS, "ceph", "ceph-shutdown").entrySet()) {
            StoryRun run = startOn(each.getKey(), each.getValue(), Map.of()).approve();
            run.until("the end", () -> !run.isLocked());

            assertThat(run.page("live").at("/answer/tone").asText()).isEqualTo("good");
            assertThat(run.notes()).anyMatch(note -> note.matches(".*not part of this shutdown: (ovs-b1|ce-c1)\\."));
        }
    }

    @Test
    void aRestartThatStartsNothingIsNotBack() {
        startOn("hosts", HOSTS, Map.of()).approve().endsAt("End_HostsAreOff");

        StoryRun run = runUnchecked(
                "hosts", "hosts-restart", "hosts-restart", leadArrowFrom("Task_RenewOldPlan", "End_HostsAreBack"));

        assertFails(run.approve(), "db-1 and db-2 are not back");
    }

    @Test
    void aRebootWhoseFailureLeadsToDoneHasLeftItsPlanUnfinished() {
        runbooks.deployUnchecked(
                redraw("hosts-reboot-host", "reboot-nodes", leadArrowFrom("Boundary_StepFailed", "End_Done")));
        hosts.apps.fault("db-2", Fault.REFUSES_REBOOT);

        StoryRun run = startOn("hosts", "hosts-reboot-host", Map.of("node", "db-2"));

        assertFails(run.approve(), "its plan has steps that were not done: Patch and reboot host");
    }

    @Test
    void aSiteWhoseClustersWereNotWorkedOnIsNotOff() {
        StoryRun run = runUnchecked("campus", SHUTDOWN, "run-tiers", leadArrowFrom("Task_RenewOldPlan", "End_Done"));

        assertFails(run.approve(), "the work on");
        assertThat(hosts.changedClusters()).isEmpty();
    }

    @Test
    void aStoredRunbookThatBreaksARuleIsRefusedAndShownUntilItIsReplaced() {
        runbooks.store(redraw(HOSTS, HOSTS, deleteArrowFrom("Call_Applications")));
        ups.approveInAdvance("cluster=hosts");
        stored.checkAll();
        ups.startOutlook();

        String[] words = {"of hosts-shutdown breaks the rules", "No arrow lea", "subfolder"};
        Desk.Answer refusal = new Desk(port, "operator").start(HOSTS, Map.of("cluster", "hosts", "reason", "work"));
        assertThat(refusal.message()).contains(words);
        List.of("/", "/runbooks", "/runbooks/" + HOSTS)
                .forEach(path -> assertThat(page(path)).contains(words));
        assertThat(ups.readiness("hosts").toString()).contains(words).contains("On battery it would start");

        runbooks.deploy(Shipped.runbook(HOSTS));

        assertThat(page("/")).doesNotContain("Faulty runbooks");
        startOn("hosts", HOSTS, Map.of()).approve().endsAt("End_HostsAreOff");
    }

    @Test
    void aStoredRunbookWithAStrayStepWarnsAndRuns() {
        runbooks.store(redraw(HOSTS, HOSTS, sketch -> sketch.add(sketch.byId("Call_Hosts"), "task", "Stray")));
        stored.checkAll();

        assertThat(page("/runbooks")).contains("of hosts-shutdown has elements that never run");
        startOn("hosts", HOSTS, Map.of()).approve().endsAt("End_HostsAreOff");
    }

    @Test
    void onBatteryAStoredShutdownStillStartsAndALaterTierBeginsAtItsDeadline() {
        runbooks.store(redraw(HOSTS, HOSTS, deleteArrowFrom("Call_Applications")));
        ups.approveInAdvance("cluster=campus" + GO_ON);

        StoryRun site = report("campus");
        time.pass(Duration.ofSeconds(5));
        passUnattended(1);

        assertThat(hosts.apps.changes()).containsExactly("halt ledger");
        assertThat(children(site, false)).singleElement().matches(child -> !child.good());
        assertThat(hosts.ceph.changes()).isEmpty();

        passUnattended(12);

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        assertThat(ups.stateAfterReport("campus")).isNotEqualTo("off");
    }

    @Test
    void onBatteryAShutdownThatStopsShortHasEndedBadly() {
        runbooks.store(redraw(HOSTS, HOSTS, deleteArrowFrom("Call_Applications")));
        ups.approveInAdvance("cluster=hosts");

        assertFails(report("hosts"), "no arrow leaves 'Stop applications'");

        assertThat(ups.report("hosts").toString()).contains("was stopped");
    }
}
