package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restart of Open vStorage restores the state from before the shutdown, and shows any differences to a person. */
@Tag(Part.STORIES)
class RestartStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String RESTART = "open-vstorage-restart";
    private static final String REVIEW = "Task_ReviewDifferences";
    private static final String IS_OFF = "End_EnvironmentIsOff";
    private static final String IS_BACK = "End_EnvironmentIsBack";
    private static final String ABANDONED = "End_RestartWasAbandoned";
    private static final Map<String, Object> IMPATIENT = Map.of("drainLimit", "PT10S");

    RestartStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private void shutDown() {
        start(SHUTDOWN).approve().endsAt(IS_OFF);
    }

    /** Stops the node of web01, which is quicker than a shutdown but leaves no services to compare. */
    private StoryRun stopServer() {
        StoryRun run = start("open-vstorage-stop-server", Map.of("node", "ovs-e1", "vms", "stop"))
                .approve();
        run.endsAt("End_ServerIsOff");
        return run;
    }

    private StoryRun restart() {
        return start(RESTART, IMPATIENT).approve();
    }

    // The record of the shutdown

    @Test
    void aServerComesBackByOneClickWithWhatRanThere() {
        stopServer().next(RESTART).approve().endsAt(IS_BACK);

        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.changes("vm-start")).containsExactly("web01");
        assertThat(hosts.changes("service-start")).isEmpty();
    }

    /** The environment never went off. Without this its VMs would stay off, and no page would name them. */
    @Test
    void theMachinesOfAShutdownThatWasAbortedInTheFlushComeBackUnlessTheyRun() {
        hosts.fault("ovs-m2", Fault.FROZEN_FLUSH);
        StoryRun down = start(SHUTDOWN, IMPATIENT).approve();
        down.asks("Task_DecideLongFlush");
        down.abort();
        down.endsAt("End_ShutdownWasAborted");
        hosts.fix("ovs-m2", Fault.FROZEN_FLUSH);
        hosts.startWorkload("db01");

        StoryRun run = start(RESTART);

        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString())
                .contains("start the virtual machines again", "by operator, which was interrupted", "web01");
        run.findings().assertLacks(RestartCode.NO_RECORD);
        run.approve().endsAt(IS_BACK);
        assertThat(hosts.changes("vm-start")).containsExactly("web01");
    }

    @Test
    void odditiesFromBeforeTheShutdownAreNoDifference() {
        hosts.services.breakDown("ovs-m2", "nginx");
        hosts.stopWorkload("web01");
        hosts.cutPower("ovs-e2");
        StoryRun down = start(SHUTDOWN);
        down.findings().assertHas(ShutdownCode.OFF_ALREADY);
        down.approve().failsAt("Task_BeginFlush", "vpool1/ovs-e2").answer("skip");
        down.endsAt(IS_OFF);

        StoryRun run = restart();

        // the node of the skipped flush stays off, so no answer could prove its data, and the warning stays
        run.endsAt("End_EnvironmentIsBack");
        String warnings = "select sentences from caution where kind = 'WARNING' and cleared_at is null and root_id = ?";
        assertThat(down.column(warnings)).anyMatch(warning -> warning.contains("vpool1/ovs-e2"));
        assertThat(hosts.off()).containsExactly("ovs-e2");
        assertThat(hosts.changes("vm-start")).containsExactly("db01");
        assertThat(hosts.changes("service-start")).isEmpty();
    }

    // Services

    @Test
    void aFailedServiceStaysAnOpenIssueUntilACheckPasses() {
        shutDown();
        hosts.services.breakDown("ovs-e1", "ovs-workers");
        StoryRun run = restart();

        run.asks("Task_ResolveServices").answer("accept");
        StoryRun.Question review = run.asks(REVIEW);
        assertThat(review.shows("differences").toString()).contains("ovs-e1", "ovs-workers");
        hosts.services.fix("ovs-e1", "ovs-workers");
        review.answer("retry");

        run.endsAt(IS_BACK);
        assertThat(run.statusOf("reports/1.md")).isEqualTo(200);
    }

    @Test
    void abandoningTheCheckOfServicesAbandonsTheRestart() {
        hosts.services.breakDown("ovs-e1", "ovs-workers");
        StoryRun run = restart();

        run.asks("Task_ResolveServices").answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(run.notes()).anyMatch(note -> note.startsWith("ovs-e1 is up"));
    }

    // Guests

    @Test
    void aRetryStartsOnlyTheMachineThatDiedAfterItsStart() {
        shutDown();
        hosts.fault("ovs-e1", Fault.DYING_GUESTS);
        StoryRun run = restart();

        StoryRun.Question failure = run.failsAt("Task_WaitForVirtualMachines", "ovs-e1");
        assertThat(failure.shows("failure").toString())
                .contains("web01 is shut off")
                .doesNotContain("db01");
        hosts.fix("ovs-e1", Fault.DYING_GUESTS);
        failure.answer("retry");

        run.endsAt(IS_BACK);
        assertThat(hosts.changes("vm-start")).containsExactlyInAnyOrder("db01", "web01", "web01");
    }

    @Test
    void namesTheMachineWhoseVPoolIsNotMountedAndStartsItOnceItIs() {
        stopServer();
        hosts.fault("ovs-e1", Fault.VPOOL_NOT_MOUNTED);
        StoryRun run = restart();
        run.asks("Task_ResolveServices").answer("accept");

        StoryRun.Question failure = run.failsAt("Task_StartVirtualMachines", "ovs-e1");
        assertThat(failure.shows("failure").toString()).contains("vpool1 is not mounted, so web01 was not started");
        hosts.fix("ovs-e1", Fault.VPOOL_NOT_MOUNTED);
        failure.answer("retry");

        run.passes("End_MachinesAreBack");
        assertThat(hosts.changes("vm-start")).containsExactly("web01");
    }

    @Test
    void holdsBackOnlyTheGuestWhoseVPoolFailsItsTestWrite() {
        shutDown();
        hosts.fault("ovs-e1", Fault.VPOOL_WRITE_FAILS);
        StoryRun run = restart();

        StoryRun.Question services = run.asks("Task_ResolveServices");
        assertThat(run.page("questions").toString())
                .contains("vpool1 does not work on ovs-e1", "then starts the virtual machines")
                .doesNotContain("choose Restart volumes");
        assertThat(run.refusedChoices()).containsExactly("restart-volumes");
        services.answer("accept");

        StoryRun.Question failure = run.failsAt("Task_StartVirtualMachines", "ovs-e1");
        assertThat(failure.shows("failure").toString()).contains("Input/output error", "web01");
        failure.answer("skip");
        run.asks(REVIEW).answer("retry");
        services = run.asks("Task_ResolveServices");
        assertThat(run.page("questions").toString()).contains("then compares").doesNotContain("then starts");
        services.answer("abandon");
        run.asks(REVIEW).answer("accept");
        run.endsAt("End_EnvironmentIsBackWithOpenIssues");
        assertThat(hosts.changes("vm-start")).containsExactly("db01");
        assertThat(run.openChanges()).containsExactly("ovs-e1 ovs-guest");
        assertThat(hosts.testFiles()).isEmpty();
    }

    /** While a service is down, the health check writes to no vPool. */
    @ParameterizedTest
    @CsvSource({"/mnt//vpool1/web 01.raw, 0", "edge-volume, 0", "/mnt/vpool10/web01.raw, 1"})
    void testsTheVPoolItselfAndStartsAGuestWhoseDisksLieElsewhere(String disk, int starts) {
        stopServer();
        hosts.setDisk("web01", disk);
        hosts.services.breakDown("ovs-e1", "ovs-workers");
        StoryRun run = restart();
        StoryRun.Question services = run.asks("Task_ResolveServices");

        hosts.fault("ovs-e1", Fault.VPOOL_WRITE_FAILS);
        services.answer("accept");

        run.passes(starts == 0 ? "Task_ResolveFailure" : "End_MachinesAreBack");
        assertThat(hosts.changes("vm-start")).hasSize(starts);
    }

    @Test
    void testsTheVPoolAgainBeforeEachTry() {
        stopServer();
        hosts.loseCommands("ovs-e1", "system start");
        StoryRun run = restart();
        run.passes("Task_StartVirtualMachines");

        hosts.fault("ovs-e1", Fault.VPOOL_WRITE_FAILS);
        hosts.fixConnection("ovs-e1");

        run.failsAt("Task_StartVirtualMachines", "ovs-e1");
        assertThat(hosts.changes("vm-start")).isEmpty();
    }

    @Test
    void startsAMachineByItselfOnceLibvirtAnswers() {
        stopServer();
        hosts.fault("ovs-e1", Fault.LIBVIRT_DOWN);
        StoryRun run = restart();
        run.passes("Task_StartVirtualMachines");
        assertThat(hosts.changes("vm-start")).isEmpty();

        hosts.fix("ovs-e1", Fault.LIBVIRT_DOWN);

        run.endsAt(IS_BACK);
        assertThat(hosts.changes("vm-start")).containsExactly("web01");
    }

    @Test
    void aMachineThatAPersonSkipsIsADifference() {
        shutDown();
        hosts.fault("ovs-e1", Fault.DYING_GUESTS);
        StoryRun run = restart();

        run.failsAt("Task_WaitForVirtualMachines", "ovs-e1").answer("skip");

        assertThat(run.asks(REVIEW).shows("differences").toString()).contains("web01");
    }

    @Test
    void noGuestStartsWhileASilentNodeHasPower() {
        stopServer();
        hosts.fault("ovs-e2", Fault.UNREACHABLE);
        StoryRun run = restart();
        run.asks("Task_SwitchOnByHand").answer("skip");
        run.asks("Task_ResolveServices").answer("accept");

        StoryRun.Question failure = run.failsAt("Task_StartVirtualMachines", "ovs-e1");
        assertThat(failure.shows("failure").toString()).contains("no BMC confirms that ovs-e2");
        failure.answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(hosts.changes("vm-start")).isEmpty();
    }
}
