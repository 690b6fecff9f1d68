package io.quiesce.story;

import io.quiesce.Quiesce;
import io.quiesce.run.reload.InventoryPoll;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.ContextConfiguration;

/**
 * The base of all stories: shipped runbooks with their real steps, on scripted hosts and in skipped time. All stories
 * share one engine, with the product's default timeouts. Each test gets new hosts and no record of an earlier run.
 *
 * @param <C> the hosts that the stories of a class are about
 */
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:stories;DB_CLOSE_DELAY=-1",
            "server.address=127.0.0.1",
            // for the lab's logins
            "quiesce.lab=true",
            // differs from the default, so that a story sees it arrive
            "quiesce.probe.lsof-timeout=7m",
            "quiesce.reconcile-every=PT0.5S",
            // the heartbeat stops with the other timers, see Timeline
            "quiesce.work.take-over=1d"
        })
@ContextConfiguration(initializers = StoryInventory.class)
@Import({StoryWire.class, MovableClock.AsPrimaryBean.class, SwitchableRules.class})
public abstract class Story<C extends ScriptedCluster> {

    /** Longer than a plan stays fresh. */
    public static final Duration PLAN_AGES = Duration.ofMinutes(16);

    /** The tables in which a run leaves something for later runs. */
    private static final List<String> RECORDS = List.of(
            "lease",
            "waiting_run",
            "held_run",
            "machine_lock",
            "memo",
            "seen_node",
            "controller",
            "caution",
            "open_change",
            "cluster_state",
            "status_request",
            "series",
            "maintenance_window",
            "run_time",
            "power_failure",
            "yielding_run",
            "unread_command");

    private final Function<Clock, C> newHosts;

    @Autowired
    public JdbcClient jdbc;

    @Autowired
    public InventoryPoll poll;

    public C hosts;
    public Timeline time;

    @LocalServerPort
    private int port;

    @Autowired
    private MovableClock clock;

    @Autowired
    private RuntimeService runtime;

    @Autowired
    private IdentityService identities;

    public Story(Function<Clock, C> newHosts) {
        this.newHosts = newHosts;
    }

    @BeforeEach
    void begin(ApplicationContext beans) {
        // the clock never goes back, or the rows of earlier stories would date from the future
        clock.putForward(Duration.ofSeconds(1));
        saveInventory(inventory());
        time = new Timeline(beans);
        hosts = newHosts.apply(clock);
        beans.getBean(StoryWire.class).connect(hosts);
    }

    /** The inventory with which each story of this class begins. */
    public String inventory() {
        return StoryInventory.USUAL;
    }

    public void saveInventory(String text) {
        StoryInventory.save(text, poll);
    }

    @AfterEach
    void end() {
        runtime.createProcessInstanceQuery()
                .rootProcessInstances()
                .list()
                .forEach(run -> runtime.deleteProcessInstance(run.getId(), "the story is over"));
        time.runUntil(() -> false);
        RECORDS.forEach(table -> jdbc.sql("delete from " + table).update());
        // a restart looks for the last one in the engine's history
        jdbc.sql("delete from act_hi_varinst where name_ = 'outcome' and text_ like 'End_EnvironmentIsBack%'")
                .update();
        // all engines of the JVM share Camunda's clock
        ClockUtil.reset();
    }

    public EngineRest engine() {
        return new EngineRest(port, identities);
    }

    public StoryRun start(String runbook) {
        return start(runbook, Map.of());
    }

    public StoryRun start(String runbook, Map<String, Object> values) {
        return new StoryRun(Run.start(port, runbook, startValues(values)), port, time, jdbc);
    }

    public Desk.Answer tryToStart(String runbook, Map<String, Object> values) {
        return new Desk(port, "operator").start(runbook, startValues(values));
    }

    private Map<String, Object> startValues(Map<String, Object> values) {
        return Run.with(Run.with(values, "cluster", hosts.name()), "reason", "power work");
    }
}
