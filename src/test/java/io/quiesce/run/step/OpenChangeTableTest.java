package io.quiesce.run.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.BmcsInMemory;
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

        step("run", "Task_Step").openChanges().close("n1", "drawn", "noout");

        assertThat(changes.findByCluster("east")).isEmpty();
        assertThat(changes.findLatest("east", "n1", "drawn", "noout")).contains(entry);
        assertThat(changes.findOpenSince("east", NOW)).containsExactly(change);
    }

    @Test
    void onlyTheStepThatHasAskedCountsAsHavingAsked() {
        insert("lease", "cluster, root_id, settings", "east", "run", "{}");
        OpenChanges changes = new OpenChanges(jdbc, transcript, clock, new Inventory(List.of()));
        OpenChange ledger = OpenChange.of("n1", OpenChange.APPLICATION, "ledger", "ledger is stopped");

        step("run", "Task_Start").openChanges().openAndAsk(ledger);

        assertThat(changes.hasAsked(step("run", "Task_Start"), ledger)).isTrue();
        assertThat(changes.hasAsked(step("run", "Task_Other"), ledger)).isFalse();
        assertThat(changes.hasAsked(step("later", "Task_Start"), ledger)).isFalse();
        changes.open("run", "east", ledger);
        assertThat(changes.hasAsked(step("run", "Task_Start"), ledger)).isFalse();
    }

    private Run step(String run, String task) {
        RunSources services = RunsInMemory.sources(new BmcsInMemory(source), clock);
        return new Run(new Origin(run, "work", task, "olga"), Map.of(), 0, NOW, null, services);
    }
}
