package io.quiesce.run.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepServices;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenChangeTableTest extends StoreFixture {

    @Test
    void aChangeIsOpenUntilAStepClosesIt() {
        insert("lease", "cluster, root_id, settings", "east", "run", "{}");
        OpenChanges changes = new OpenChanges(jdbc, transcript, clock, new Inventory(List.of()));
        OpenChange change =
                new OpenChange("n1", "drawn", "noout", "noout is set", "detail", new Remedy("restart", "n2"));
        changes.open("run", "east", change);

        var entry = new OpenChanges.Entry(change, "run", NOW);
        assertThat(changes.findByCluster("east")).containsExactly(change);
        assertThat(changes.findAll()).isEqualTo(Map.of("east", List.of(entry)));
        assertThat(changes.neededRunIds()).containsExactly("run");

        StepServices services =
                new StepServices(new BmcsInMemory(source).leases(), null, null, transcript, null, clock);
        StepContext step = new StepContext("run", "work", "Task_Step", "olga", Map.of(), 0, NOW, null, services);
        changes.close(step, "n1", "drawn", "noout");

        assertThat(changes.findByCluster("east")).isEmpty();
        assertThat(changes.findLatest("east", "n1", "drawn", "noout")).contains(entry);
        assertThat(changes.findOpenSince("east", NOW)).containsExactly(change);
    }
}
