package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

class CommandWordsTest {

    private final DataSource database = database();
    private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final ScriptedCommandRunner nodes =
            new ScriptedCommandRunner().when("df").prints("/mnt/brick_a 87%\n");

    private void send(String run, String node, String line) {
        TranscriptsInMemory.transcript(jdbc, transactions, Clock.systemUTC())
                .runner(nodes, new Origin(run, "work-1", "Task_Look", "olga"), () -> true)
                .run(new Target("ovs-lab", node), Command.readOnly("look", line, Duration.ofSeconds(5)));
    }

    private List<String> words(String run) {
        return jdbc.sql("select word from run_word where root_id = ? order by word")
                .param(run)
                .query((row, index) -> new String(row.getBytes(1), StandardCharsets.UTF_8))
                .list();
    }

    private void readAll() {
        CommandWords words = new CommandWords(jdbc, transactions);
        while (words.indexBatch()) {
            // each call reads one batch
        }
    }

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void wordsAreIndexedAfterTheCommandIsOver() {
        send("run", "M1", "df");

        assertThat(words("run")).as("no command waits for its words").isEmpty();
        readAll();
        assertThat(words("run")).containsExactly("brick_a", "df", "mnt", "node:m1");
    }

    @Test
    void aWordOfManyCommandsIsIndexedOnce() {
        for (int node = 1; node <= 30; node++) {
            send("run", "m", "df");
        }

        readAll();

        assertThat(words("run")).containsExactly("brick_a", "df", "mnt", "node:m");
        assertThat(number(jdbc, "select count(*) from unread_command")).isZero();
    }

    @Test
    void indexingIsRepeatedAfterADatabaseError() {
        send("run", "m1", "df");
        jdbc.sql("alter table run_word rename to run_word_elsewhere").update();
        assertThatThrownBy(this::readAll).isInstanceOf(DataAccessException.class);
        jdbc.sql("alter table run_word_elsewhere rename to run_word").update();

        readAll();

        assertThat(words("run")).contains("brick_a");
    }

    @Test
    void aDeletedCommandIsDroppedFromTheIndexQueue() {
        jdbc.sql("insert into unread_command (command_no) values (4711)").update();

        readAll();

        assertThat(number(jdbc, "select count(*) from unread_command")).isZero();
    }
}
