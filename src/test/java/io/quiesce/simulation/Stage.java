package io.quiesce.simulation;

import static org.awaitility.Awaitility.await;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.automation.status.StateAfterRuns;
import io.quiesce.automation.status.StatusRuns;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.run.execution.RunnerChain;
import io.quiesce.run.reload.InventoryPoll;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.scenario.MovableClock;
import io.quiesce.story.StoryWire;
import io.quiesce.story.Timeline;
import io.quiesce.story.Ups;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/** The one engine on which all cases play, one after the other. Nothing in it happens by real time. */
final class Stage {

    /** The tables that a case leaves alone, or that must outlive it. */
    private static final String KEPT =
            "(?i)act_(?!hi_).*|flyway.*|engine|last_work|lab_database|deployed_runbook|runbook_release|script_text|audit_event|seal.*";

    /** Tells the current case that a round of a step begins. */
    @Primary
    static final class StepWatch implements RunnerChain {

        private final RunnerChain chain;
        private volatile Consumer<Run> listener = context -> {};

        StepWatch(@Qualifier("runnerChain") RunnerChain chain) {
            this.chain = chain;
        }

        @Override
        public TranscribingRunner recorded(Origin origin, BooleanSupplier ownsStep) {
            return chain.recorded(origin, ownsStep);
        }

        @Override
        public Outcome runGated(Run recorded, Step step, Function<Run, Outcome> round) {
            listener.accept(recorded);
            return chain.runGated(recorded, step, round);
        }
    }

    final int port;
    final JdbcClient jdbc;
    final MovableClock clock;
    final Timeline time;
    final Ups ups;

    private final ApplicationContext beans;
    private final InventoryFile inventory;
    private final List<String> tables;

    Stage(ApplicationContext beans, int port, InventoryFile inventory) {
        this.beans = beans;
        this.port = port;
        this.inventory = inventory;
        this.jdbc = beans.getBean(JdbcClient.class);
        this.clock = beans.getBean(MovableClock.class);
        this.time = new Timeline(beans);
        this.ups = new Ups(beans, port);
        this.tables = column("select lower(table_name) from information_schema.tables where table_schema = 'PUBLIC'");
        beans.getBean(ScheduledAnnotationBeanPostProcessor.class).destroy();
        StateAfterRuns.take(false, beans);
    }

    Trial play(Case played) {
        clock.standStill();
        time.beAway(Duration.ZERO);
        ups.restartEngine();
        clock.putForward(Duration.ofSeconds(1));
        Trial trial = new Trial(this, played);
        beans.getBean(StoryWire.class).connect(trial.wire);
        beans.getBean(StepWatch.class).listener = trial::stepBegins;
        try {
            trial.play();
        } finally {
            beans.getBean(StepWatch.class).listener = context -> trial.wire.catchUp();
            trial.world.repair();
            clear();
        }
        return trial;
    }

    private void clear() {
        column("select id_ from act_ru_execution where id_ = root_proc_inst_id_")
                .forEach(this::delete);
        jdbc.sql("delete from work where state = 'QUEUED'").update();
        time.runWhatIsDue();
        jdbc.sql("set referential_integrity false").update();
        tables.stream()
                .filter(table -> !table.matches(KEPT))
                .forEach(table -> jdbc.sql("delete from " + table).update());
        jdbc.sql("delete from act_ge_bytearray where type_ = 3").update();
        jdbc.sql("set referential_integrity true").update();
    }

    /** After a failed case a step may still be at work, and hand its result to the run at this very moment. */
    private void delete(String run) {
        await().pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreException(OptimisticLockingException.class)
                .untilAsserted(() -> beans.getBean(RuntimeService.class)
                        .deleteProcessInstanceIfExists(run, "the case is over", true, true, true, false));
    }

    /** Takes the state of a cluster, as the button Check now does. */
    void check(String cluster) {
        time.pass(Duration.ofSeconds(1));
        beans.getBean(ClusterStatus.class).request(cluster, "operator");
        beans.getBean(StatusRuns.class).startWhatIsDue();
        time.runUntil(() -> !beans.getBean(ClusterStatus.class).isBeingChecked(cluster));
    }

    /** @param renamed the node that gets another name; empty for none */
    void saveInventory(Model model, Shape shape, String renamed) {
        if (inventory.save(model, shape, renamed)) {
            beans.getBean(InventoryPoll.class).poll();
            beans.getBean(InventoryPoll.class).poll();
        }
    }

    List<String> openChanges() {
        return tables.contains("open_change")
                ? column("select node || ': ' || phrase from open_change where closed_at is null order by 1")
                : List.of();
    }

    List<String> column(String sql, Object... values) {
        return jdbc.sql(sql).params(values).query(String.class).list();
    }
}
