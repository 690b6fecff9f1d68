package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Output that Quiesce does not expect costs only the decisions that need it, and is never waited out. */
@Tag(Part.STORIES)
class OddOutputStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String CHECK = "open-vstorage-health-check";
    private static final String REBOOT = "open-vstorage-reboot-node";
    private static final String IS_OFF = "End_EnvironmentIsOff";
    private static final String HEALTHY = "End_ServicesAndVPoolsAreHealthy";
    private static final String INIT = "\\|init";

    OddOutputStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private static String planOf(StoryRun run) {
        return run.asks("Task_ApprovePlan").shows("planView").toString();
    }

    private static String sentenceOf(StoryRun run) {
        return run.page("live").at("/answer/sentence").asText();
    }

    @Test
    void aLeftoverScrubProxyAndAVPoolWithoutAlbaAreHealthy() {
        hosts.rewriteOutput("ovs-e1", "ovs-albaproxy_vpool1.*", "ovs-albaproxy_vpool1_e1_scrub|start/pre-start|");

        start(CHECK, Map.of("drainLimit", "PT10S")).endsAt(HEALTHY);

        assertThat(hosts.changes("service-start")).isEmpty();
    }

    @Test
    void theHealthCheckShowsWhatItWaitsFor() {
        hosts.fault("ovs-e2", Fault.VPOOL_NOT_MOUNTED);
        StoryRun run = start(CHECK);

        run.passes("Timer_NextLook");

        assertThat(sentenceOf(run)).contains("ovs-e2", "vpool1", "not mounted");
        hosts.fix("ovs-e2", Fault.VPOOL_NOT_MOUNTED);
        run.endsAt(HEALTHY);
        assertThat(run.page("live").at("/drain/left").asInt(-1)).isZero();
    }

    @Test
    void anUnreadableArakoonIsNotTakenForAnElection() {
        ScriptedOpenVStorage.MASTERS.forEach(
                node -> hosts.rewriteOutput(node, "Stable_master|Slave_steady_state", "Dreaming"));
        StoryRun run = start(CHECK, Map.of("drainLimit", "PT1M"));

        StoryRun.Question question = run.asks("Task_ResolveServices");

        assertThat(question.shows("services").toString()).contains("Dreaming");
        assertThat(run.column("select step from work where root_id = ? and step like '%LookAtServices'"))
                .hasSizeBetween(1, 3);
        question.answer("abandon");
        run.endsAt("End_ServicesAndVPoolsHaveOpenIssues");
    }

    @Test
    void aShutdownNamesUnreadableSideProbesAndGoesOn() {
        hosts.rewriteOutput("ovs-m1", "/dev/sda1.*", "odd-df");
        hosts.rewriteOutput("ovs-m1", "@clock 0\n.*", "@clock 0\n|odd-date");
        hosts.rewriteOutput("ovs-m1", "@disks 2\n.*", "@disks 2\n|odd-ls");
        hosts.rewriteOutput("ovs-m1", "nginx is running", "odd-nginx");
        StoryRun run = start(SHUTDOWN);

        assertThat(planOf(run)).contains("odd-df", "odd-date", "odd-ls", "odd-nginx");
        run.approve().endsAt(IS_OFF);
    }

    @Test
    void aBlockedPlanNamesAllUnreadableProbesOfANode() {
        hosts.rewriteOutput("ovs-m1", INIT, "|odd-init");
        hosts.rewriteOutput("ovs-m1", "MASTER", "odd-role");
        hosts.rewriteOutput("ovs-m1", "State: running", "State: odd-state");
        StoryRun run = start(SHUTDOWN);

        assertThat(planOf(run)).contains("odd-init", "odd-role", "odd-state");
        run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        run.endsAt("End_PlanWasRejected");
    }

    @Test
    void aServerStaysOnWhileTheMembersOfArakoonAreUnreadable() {
        ScriptedOpenVStorage.MASTERS.forEach(
                node -> hosts.rewriteOutput(node, "cluster = .*", "cluster = odd members"));
        StoryRun run = start("open-vstorage-stop-server", Map.of("node", "ovs-m2"));

        run.endsAt("End_ServerWasKeptOnline");

        assertThat(run.variable("keptOnline")).contains("odd members");
    }

    @Test
    void aTransientGuestNeedsConsent() {
        hosts.rewriteOutput("ovs-e1", "Persistent: yes", "Persistent: no");
        StoryRun run = start(SHUTDOWN);

        assertThat(planOf(run)).contains("web01 is transient", "needs consent");
        run.approve().endsAt(IS_OFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shut off", "flushed"})
    void aDrainAsksAboutAnUnreadableState(String state) {
        StoryRun run = start(SHUTDOWN);
        hosts.rewriteOutput("ovs-e1", state, "odd-state");

        StoryRun.Question question = run.approve().asks("Task_ResolveFailure");

        assertThat(question.shows("failure").toString()).contains("odd-state");
        assertThat(hosts.off()).isEmpty();
        hosts.rewriteOutput("ovs-e1", state, "$0");
        question.answer("retry");
        run.endsAt(IS_OFF);
    }

    @Test
    void theSecondFlushAsksAboutAnUnreadableState() {
        hosts.on("install-updates", (node, line) -> {
            hosts.rewriteOutput(node, "flushed", "odd-state");
            return hosts.changed("patch", node);
        });
        StoryRun run = start(REBOOT, Map.of("node", "ovs-m1", "patch", true)).approve();

        StoryRun.Question question = run.asks("Task_ResolveFailure");

        assertThat(question.shows("failure").toString()).contains("odd-state");
        assertThat(hosts.changes("reboot")).isEmpty();
        hosts.rewriteOutput("ovs-m1", "flushed", "$0");
        question.answer("retry");
        run.endsAt("End_NodeIsBack");
    }

    @Test
    void theWaitForLogsNamesTheVolumeAndGivesUpOnUnreadableNodes() {
        hosts.loseLogAtRebootOf("ovs-m2", "ovs-m1", Duration.ofDays(1));
        StoryRun run = start(REBOOT, Map.of("node", "ovs-m2")).approve();
        run.until(
                "the wait for the log",
                () -> !run.lastSample("transaction logs").isEmpty());
        assertThat(sentenceOf(run)).contains("transaction log");
        Instant before = hosts.timeOn("ovs-m1");

        hosts.nodes().forEach(node -> hosts.rewriteOutput(node, INIT, "|odd-init"));

        run.until("the end", () -> !run.isLocked());
        assertThat(hosts.timeOn("ovs-m1")).isBefore(before.plus(Duration.ofMinutes(5)));
        assertThat(run.variable("asBefore")).isEqualTo("false");
        assertThat(run.notes()).anyMatch(note -> note.contains("odd-init"));
    }

    @Test
    void aRestartShowsTheNodeAndTheBrokerThatItWaitsFor() {
        start(SHUTDOWN).approve().endsAt(IS_OFF);
        hosts.rewriteOutput("ovs-m2", "(arakoon-\\w+).start/running", "$1|stop/waiting");
        hosts.fault("ovs-m3", Fault.RABBITMQCTL_HANGS);
        StoryRun run = start("open-vstorage-restart").approve();

        run.until("the node", () -> sentenceOf(run).contains("ovs-m2: up, but ovs-arakoon-ovsdb is stop/waiting"));
        hosts.rewriteOutput("ovs-m2", "(arakoon-\\w+).start/running", "$0");
        run.until("the broker", () -> sentenceOf(run).contains("RabbitMQ on ovs-m3"));
        hosts.fix("ovs-m3", Fault.RABBITMQCTL_HANGS);

        run.endsAt("End_EnvironmentIsBack");
    }

    @Test
    void aRestartAsksAboutAMasterThatIsUpButUnreadable() {
        start(SHUTDOWN).approve().endsAt(IS_OFF);
        hosts.rewriteOutput("ovs-m2", INIT, "|odd-init");
        StoryRun run = start("open-vstorage-restart").approve();

        StoryRun.Question question = run.failsAt("Task_LookForNodes", "ovs-m2");

        assertThat(question.shows("failure").toString()).contains("odd-init");
        hosts.rewriteOutput("ovs-m2", INIT, "$0");
        question.answer("retry");
        run.endsAt("End_EnvironmentIsBack");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?<=\\|)init", "Stable_master|Slave_steady_state"})
    void aDisruptionAsksSoonAboutAnotherNodeThatIsUnreadable(String output) {
        StoryRun run = start(REBOOT, Map.of("node", "ovs-m1"));
        run.asks("Task_ApprovePlan");
        hosts.rewriteOutput("ovs-m2", output, "teatime");
        Instant before = hosts.timeOn("ovs-m1");

        StoryRun.Question question = run.approve().asks("Task_ResolveFailure");

        assertThat(hosts.timeOn("ovs-m1")).isBefore(before.plus(Duration.ofMinutes(1)));
        assertThat(question.shows("failure").toString()).contains("cannot spare", "teatime");
        assertThat(hosts.changes("reboot")).isEmpty();
    }
}
