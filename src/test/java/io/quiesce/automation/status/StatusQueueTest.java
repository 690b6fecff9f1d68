package io.quiesce.automation.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusQueueTest extends StoreFixture {

    private final StatusQueue queue = new StatusQueue(jdbc);
    private final ClusterStatus status = new ClusterStatus(jdbc);

    @Test
    void aRequestIsTakenOnce() {
        status.request("east", "olga");

        var request = new StatusQueue.Request("east", "olga");
        assertThat(queue.findRequests()).containsExactly(request);
        assertThat(status.beingChecked()).containsExactly("east");
        assertThat(queue.take(request)).isTrue();
        assertThat(queue.take(request)).isFalse();
    }

    @Test
    void aRunGetsTheStateOfItsStatusRun() {
        var run = new StatusQueue.AfterRun("east", "run");
        queue.enqueue(run);
        assertThat(queue.findDueAfterRuns()).containsExactly(run);
        assertThat(status.isAwaitedAfter("run")).isTrue();

        assertThat(queue.take(run)).isTrue();
        queue.assignStatusRun(run, "status");
        ClusterState state = new ClusterState("east", "status", NOW, List.of());
        status.save(state);

        assertThat(status.findAfterRun("run")).contains(state);
        assertThat(status.findAfterRuns(List.of("run"))).isEqualTo(Map.of("run", state));
        assertThat(status.findAll()).isEqualTo(Map.of("east", state));
    }
}
