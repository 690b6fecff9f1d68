package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.automation.status.StateAfterRuns;
import io.quiesce.automation.status.StatusRuns;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/** A story in which the state is taken after each run, as in production. */
public abstract class StatusStory<C extends ScriptedCluster> extends Story<C> {

    @Autowired
    public ClusterStatus status;

    @Autowired
    public StatusRuns statusRuns;

    @Autowired
    public Cautions cautions;

    public StatusStory(Function<Clock, C> newHosts) {
        super(newHosts);
    }

    @BeforeEach
    void takeStates(ApplicationContext beans) {
        StateAfterRuns.take(true, beans);
    }

    @AfterEach
    void takeNoMoreStates(ApplicationContext beans) {
        StateAfterRuns.take(false, beans);
        jdbc.sql("delete from state_after").update();
        settle();
    }

    public ClusterState checkNow() {
        time.pass(Duration.ofSeconds(1));
        status.request(hosts.name(), "operator");
        settle();
        return status.findLatest(hosts.name()).orElseThrow();
    }

    public ClusterState after(StoryRun run) {
        settle();
        return status.findAfterRun(run.id()).orElseThrow();
    }

    public void settle() {
        for (int round = 0; round < 5 && status.isBeingChecked(hosts.name()); round++) {
            statusRuns.startWhatIsDue();
            time.runWhatIsDue();
        }
        assertThat(status.beingChecked()).isEmpty();
    }

    /** Each entry reads like "db-1: off". */
    public static List<String> cells(ClusterState state) {
        return state.problems().stream()
                .map(CheckResult::nodes)
                .flatMap(List::stream)
                .map(node -> node.name() + ": " + node.detail())
                .toList();
    }
}
