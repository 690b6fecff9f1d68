package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A support bundle leaves out users' commands, so the migration must find those that were stored without a mark. */
class CommandsOfUsersTest {

    private final DataSource database = TestRows.emptyDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);

    @Test
    void theLabelOfACommandSaysWhoWroteIt() {
        TestRows.migrate(database, "72");
        for (String id :
                new String[] {"r.w.n1.run-command.2", "r.w.n1.which-boot", "r.w.n1.application-stop", "other"}) {
            jdbc.sql("""
                            insert into command (root_id, work_id, command_id, step, person, cluster, node, kind, line, input, kept, sent_at)
                            values ('run', 'work', ?, 'step', 'olga', 'east', 'n1', 'read', 'line', '', false, current_timestamp)""").param(id).update();
        }

        TestRows.migrate(database, "latest");

        assertThat(TestRows.texts(jdbc, "select command_id from command where not by_user"))
                .containsExactly("r.w.n1.which-boot");
        assertThat(TestRows.number(jdbc, "select count(*) from command where by_user"))
                .isEqualTo(3);
    }
}
