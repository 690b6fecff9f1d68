package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class WordsOfEarlierRunsTest extends StoreFixture {

    @Override
    protected DataSource database() {
        return TestRows.emptyDatabase();
    }

    @Test
    void theMigrationIndexesEveryTextOfARun() {
        TestRows.migrate(source, "9");
        createEngineTables();
        insert("command", "no, root_id, node, line", 1, "run", "alpha", "uptime");
        insert("command_output", "command_no, stream, text", 1, "out", "printed");
        insert("command_output", "command_no, stream, text", 1, "err", "warned");
        insert("decision", "root_id, comment_text", "run", "agreed");
        insert("note", "root_id, text", "run", "noted");
        String variable = "ID_, PROC_INST_ID_, EXECUTION_ID_, NAME_, TEXT_";
        insert("ACT_HI_DETAIL", variable, "1", "run", "run", "reason", "firmware");
        insert("ACT_HI_DETAIL", variable, "2", "run", "run", "node", "beta");
        insert("ACT_HI_DETAIL", variable, "3", "run", "branch", "node", "local");
        insert("ACT_HI_DETAIL", variable, "4", "run", "run", "other", "ignored");

        TestRows.migrate(source, "10");

        List<String> words = jdbc.sql("select word from run_word where root_id = 'run'")
                .query((row, index) -> new String(row.getBytes(1), StandardCharsets.UTF_8))
                .list();
        assertThat(words)
                .containsOnly(
                        "node:alpha",
                        "uptime",
                        "printed",
                        "warned",
                        "agreed",
                        "noted",
                        "firmware",
                        "beta",
                        "node:beta");
    }
}
