package io.quiesce.story;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesControl;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.scenario.Run;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The base of the stories about a series. */
public abstract class SeriesStory<C extends ScriptedCluster> extends Story<C> {

    public static final String DONE = "End_NodesAreRebooted";
    public static final String LEFT = "End_NodesAreLeft";

    @Autowired
    public SeriesControl control;

    @LocalServerPort
    public int port;

    @Autowired
    private RuntimeService runtime;

    @Autowired
    private SeriesStore store;

    @Autowired
    private ChildRuns children;

    public SeriesStory(Function<Clock, C> newHosts) {
        super(newHosts);
    }

    /** The clean-up of a deleted series ends its child, and would race with a deletion of that child. */
    @AfterEach
    void endSeries() {
        runtime.createProcessInstanceQuery().rootProcessInstances().list().stream()
                .filter(run -> store.find(run.getId()).isPresent()
                        && children.find(run.getId()).isEmpty())
                .forEach(run -> runtime.deleteProcessInstance(run.getId(), "the story is over"));
        time.runUntil(() -> false);
    }

    public Series series(StoryRun run) {
        return store.find(run.id()).orElseThrow();
    }

    public List<TurnState> states(StoryRun run) {
        return series(run).turns().stream().map(TurnProgress::state).toList();
    }

    public List<ChildRun> children(StoryRun run, boolean planOnly) {
        return children.findByParent(run.id()).stream()
                .filter(child -> child.planOnly() == planOnly)
                .toList();
    }

    /** Lets time pass until this turn has an active run, and returns that. */
    public StoryRun child(StoryRun run, String turn) {
        run.until("a run for " + turn, () -> activeChild(run, turn).isPresent());
        TurnProgress running = series(run).first(TurnState.RUNNING).orElseThrow();
        String businessKey =
                hosts.name() + "/" + String.join(",", running.turn().nodes());
        return new StoryRun(new Run(port, activeChild(run, turn).orElseThrow().id(), businessKey), port, time, jdbc);
    }

    private Optional<ChildRun> activeChild(StoryRun run, String turn) {
        return series(run)
                .first(TurnState.RUNNING)
                .filter(its -> its.name().equals(turn))
                .map(TurnProgress::child);
    }

    /** Has the run of a host fail at its reboot, and abandons it. The host is fine afterwards. */
    public void abandon(StoryRun run, String node) {
        child(run, node).failsAt("Task_RebootHosts", node).answer("abandon");
        hosts.fix(node, Fault.REFUSES_REBOOT);
    }
}
