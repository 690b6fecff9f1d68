package io.quiesce.web.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledStep;
import io.quiesce.support.StoreFixture;
import io.quiesce.web.evidence.EvidenceInMemory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BundleRowsTest extends StoreFixture {

    @Test
    void readsTheRecordOfARun() {
        insert("child_run", "parent_id, child_id", "parent", "run");
        insert("work", "root_id, problem", "run", "full");
        insert("command", "root_id, outcome, exit_code", "run", "exited", 3);
        insert("seen_node", "cluster", "east");
        BundleRows rows = new BundleRows(jdbc, EvidenceInMemory.evidence(jdbc));

        List<String> runs = rows.family("parent");
        assertThat(runs).containsExactly("parent", "run");
        assertThat(rows.hosts(List.of("east"))).containsExactly("node");
        assertThat(rows.nodes(runs)).containsExactly("node");
        assertThat(rows.people(runs)).containsExactly("person");
        assertThat(rows.count("work", runs)).isEqualTo(1);
        assertThat(rows.steps(runs))
                .containsExactly(new BundleRows.WorkStep("id", new BundledStep("run", "step", "state", "full")));
        assertThat(rows.distinctCommands(runs)).containsExactly(1L);
        assertThat(rows.newestCommands(runs)).containsExactly(1L);
        assertThat(rows.command(1))
                .isEqualTo(new BundledCommand(
                        1, "run", "step", "node", "", "kind", "line", NOW, "exited", 3, "", "", "", false));

        List<CommandSource> sources = new ArrayList<>();
        rows.forEachSource(runs, sources::add);
        assertThat(sources).containsExactly(new CommandSource(1, "work_id", "", false, null, ""));
    }
}
