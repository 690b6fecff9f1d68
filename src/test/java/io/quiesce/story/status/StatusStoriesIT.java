package io.quiesce.story.status;

import static io.quiesce.core.facts.ClusterState.Service.DEGRADED;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_DATA;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_NO_DATA;
import static io.quiesce.core.facts.ClusterState.Service.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.automation.status.Scheduler;
import io.quiesce.automation.status.StatusRuns;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.Timing;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.scenario.Desk;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;

/** When the state of a cluster is taken, and what it says of plain hosts. */
@Tag(Part.STORIES)
class StatusStoriesIT extends StatusStory<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final Remedy RESTART = new Remedy("hosts-restart", null);

    @LocalServerPort
    private int port;

    @Autowired
    private SeenNodes seen;

    @Autowired
    private ReadOnlyRuns readOnlyRuns;

    @Autowired
    private RuntimeService runtime;

    @Autowired
    private AutowireCapableBeanFactory beans;

    StatusStoriesIT() {
        super(ScriptedHosts::new);
    }

    private long statusRunsSoFar() {
        return jdbc.sql("select count(*) from read_only_run where kind = 'STATUS'")
                .query(Long.class)
                .single();
    }

    @Test
    void eachRunKeepsTheStateThatItLeft() {
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.endsAt("End_HostsAreOff");
        assertThat(status.isBeingChecked("hosts")).isTrue();
        // the run's own shutdown proves "off" where no BMC does
        hosts.fault("db-2", Fault.BMC_DEAD);
        ClusterState off = after(shutdown);
        hosts.fix("db-2", Fault.BMC_DEAD);

        StoryRun restart = start("hosts-restart").approve();
        restart.endsAt("End_HostsAreBack");

        assertThat(off.service()).isEqualTo(SERVES_NO_DATA);
        assertThat(off.remedies()).startsWith(RESTART);
        assertThat(after(restart).service()).isEqualTo(SERVES_DATA);
        assertThat(status.findAfterRun(shutdown.id())).contains(off);
        assertThat(status.findLatest("hosts")).isEqualTo(status.findAfterRun(restart.id()));
    }

    @Test
    void aStateThatBeganDuringARunIsNotTheStateAfterIt() {
        StoryRun run = start(SHUTDOWN);
        StoryRun.Question plan = run.asks("Task_ApprovePlan");
        long before = statusRunsSoFar();
        status.request("hosts", "operator");
        statusRuns.startWhatIsDue();
        String early = readOnlyRuns.findActive().get(0).id();

        plan.answer("reject");

        assertThat(after(run).runId()).isNotEqualTo(early);
        assertThat(statusRunsSoFar()).isEqualTo(before + 2);
    }

    @Test
    void aDeletedRunLeavesItsStoppedApplicationInTheState() {
        hosts.fault("db-1", Fault.IGNORES_SHUTDOWN);
        hosts.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();
        run.asks("Task_ResolveFailure");

        run.delete();

        ClusterState state = after(run);
        assertThat(state.service()).isEqualTo(DEGRADED);
        assertThat(cells(state)).containsExactly("db-1: ledger stopped");
        assertThat(state.remedies()).startsWith(RESTART);
        ClusterState later = checkNow();
        assertThat(later.since(later.problems().get(0))).isEqualTo(state.checkedAt());
        hosts.startWorkload("ledger");
        assertThat(checkNow().service()).isEqualTo(SERVES_DATA);
    }

    @Test
    void silentHostsAreUnknownUntilTheirBmcsSayOff() {
        ClusterState answered = checkNow();
        hosts.nodes().forEach(host -> hosts.fault(host, Fault.BMC_DEAD));
        hosts.nodes().forEach(hosts::cutPower);

        ClusterState silent = checkNow();
        hosts.fix("db-1", Fault.BMC_DEAD);
        checkNow();

        assertThat(silent.service()).isEqualTo(UNKNOWN);
        assertThat(silent.lastAnswerAt()).isEqualTo(answered.checkedAt());
        assertThat(seen.findAll())
                .extracting(node -> node.target().node(), SeenNodes.LastSighting::presence)
                .containsExactly(tuple("db-1", NodePresence.DOWN), tuple("db-2", NodePresence.UNKNOWN));
    }

    @Test
    void aStatusRunThatIsCutShortGivesUnknown() {
        status.request("hosts", "operator");
        statusRuns.startWhatIsDue();
        String id = readOnlyRuns.findActive().get(0).id();

        runtime.deleteProcessInstance(id, "by mistake");

        ClusterState state = status.findLatest("hosts").orElseThrow();
        assertThat(state.service()).isEqualTo(UNKNOWN);
        assertThat(state.problems().get(0).sentence()).contains("deleted");
    }

    @Test
    void whatAKilledEngineWasStartingIsStartedOnceByTheOthers() {
        StoryRun run = start(SHUTDOWN);
        StatusRuns killed = beanOfAnotherEngine(StatusRuns.class);
        ReflectionTestUtils.setField(
                killed, "starts", killedAt(ReadOnlyStarts.class, "engine", new Engine(fatal(ObjectProvider.class))));
        long before = statusRunsSoFar();

        // keeps this engine's own timer out
        synchronized (statusRuns) {
            run.asks("Task_ApprovePlan").answer("reject");
            run.endsAt("End_PlanWasRejected");
            status.request("hosts", "operator");
            assertThatThrownBy(killed::startWhatIsDue).isInstanceOf(KilledError.class);
            assertThat(statusRunsSoFar()).isEqualTo(before);

            Stream.generate(() -> beanOfAnotherEngine(StatusRuns.class)).limit(2).toList().parallelStream()
                    .forEach(StatusRuns::startWhatIsDue);
        }

        assertThat(readOnlyRuns.find(after(run).runId()).orElseThrow().lock().person())
                .isEqualTo("operator");
        assertThat(statusRunsSoFar()).isEqualTo(before + 1);
    }

    @Test
    void aScheduledStateThatAKilledEngineHasClaimedIsTakenOnceByTheOthers() {
        Scheduler killed = withDailyState();
        ReflectionTestUtils.setField(
                killed, "status", killedAt(ClusterStatus.class, "database", new SqlClient(fatal(JdbcClient.class))));
        long before = statusRunsSoFar();
        try {
            assertThatThrownBy(killed::startWhatIsDue).isInstanceOf(KilledError.class);

            List.of(withDailyState(), withDailyState()).parallelStream().forEach(Scheduler::startWhatIsDue);
            settle();
            withDailyState().startWhatIsDue();
            settle();

            assertThat(statusRunsSoFar()).isEqualTo(before + 1);
        } finally {
            jdbc.sql("delete from schedule").update();
        }
    }

    private Scheduler withDailyState() {
        Cluster its = beans.getBean(Inventory.class).require("hosts");
        Schedule daily = new Schedule(Optional.of(new Timing.Every(Duration.ofDays(1))), List.of(), List.of());
        Cluster scheduled = new Cluster(
                its.name(),
                its.stack(),
                its.nodes(),
                its.vpools(),
                its.applications(),
                its.facts(),
                daily,
                its.battery());
        Scheduler scheduler = beanOfAnotherEngine(Scheduler.class);
        ReflectionTestUtils.setField(scheduler, "inventory", new Inventory(List.of(scheduled)));
        return scheduler;
    }

    /** Returns a second instance of a bean. It has the same database, and no timer. */
    private <T> T beanOfAnotherEngine(Class<T> bean) {
        return bean.cast(beans.autowire(bean, AutowireCapableBeanFactory.AUTOWIRE_CONSTRUCTOR, false));
    }

    /** Returns a second instance of a bean, which dies when it uses this field. */
    private <T> T killedAt(Class<T> bean, String field, Object fatal) {
        T instance = beanOfAnotherEngine(bean);
        ReflectionTestUtils.setField(instance, field, fatal);
        return instance;
    }

    private static <T> T fatal(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
                    throw new KilledError();
                }));
    }

    /** The product catches no error, so only what was committed before it remains. */
    private static final class KilledError extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void theGenericRunbookNeverSaysThatDataIsServed() {
        assertThat(genericState().problems())
                .extracting(CheckResult::name, CheckResult::status)
                .containsExactly(tuple("Storage", CheckStatus.UNKNOWN));

        hosts.nodes().forEach(hosts::cutPower);
        assertThat(genericState().service()).isEqualTo(SERVES_NO_DATA);
    }

    private ClusterState genericState() {
        time.pass(Duration.ofSeconds(1));
        runtime.startProcessInstanceByKey(Stack.GENERIC_STATUS, Map.of("cluster", "hosts", "reason", "a test"));
        settle();
        return status.findLatest("hosts").orElseThrow();
    }

    @Test
    void approversMayCheckAndAuditorsMayOnlyRead() {
        Desk auditor = new Desk(port, "auditor");
        assertThat(auditor.get("/api/v1/clusters/hosts").body().path("state").asText())
                .isEqualTo("unknown");
        assertThat(auditor.post("/api/v1/clusters/hosts/check", Map.of()).status())
                .isEqualTo(403);
        assertThat(new Desk(port, "editor").get("/api/v1/clusters").status()).isEqualTo(403);
        assertThat(new Desk(port, "approver")
                        .post("/api/v1/clusters/other/check", Map.of())
                        .status())
                .isEqualTo(404);
        hosts.cutPower("db-2");
        long before = statusRunsSoFar();

        for (int click = 0; click < 5; click++) {
            assertThat(new Desk(port, "approver")
                            .post("/api/v1/clusters/hosts/check", Map.of())
                            .status())
                    .isEqualTo(202);
        }
        settle();

        // the engine's own timer may have started a run between two clicks
        assertThat(statusRunsSoFar() - before).isBetween(1L, 2L);
        JsonNode shown = auditor.get("/api/v1/clusters/hosts").body();
        assertThat(shown.path("state").asText()).isEqualTo("degraded");
        assertThat(shown.at("/remedy/runbook").asText()).isEqualTo("hosts-restart");
        assertThat(shown.at("/checks/0/nodes/0/name").asText()).isEqualTo("db-2");
        assertThat(auditor.get("/api/v1/clusters").body()).hasSize(6);
    }

    @Test
    void noListOffersAStatusRunbook() {
        assertThat(new Desk(port, "operator")
                        .get("/engine-rest/process-definition?startableInTasklist=true")
                        .body()
                        .findValuesAsText("key"))
                .contains(SHUTDOWN)
                .noneMatch(key -> key.endsWith(Stack.STATUS));
    }
}
