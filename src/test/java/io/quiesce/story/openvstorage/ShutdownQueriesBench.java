package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;

/** Counts the SQL statements of one shutdown of Open vStorage, and hashes its commands for a comparison of two commits. */
class ShutdownQueriesBench extends Story<ScriptedOpenVStorage> {

    /** Leaves out the engine's own statements, and the polls of the work queue, whose number depends on the time. */
    private static final String STATEMENTS = """
            select sum(execution_count) from information_schema.query_statistics
            where lower(sql_statement) not like '%act\\_%' and lower(sql_statement) not like '% work %'""";

    ShutdownQueriesBench() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void countsTheStatements() {
        jdbc.sql("set query_statistics_max_entries 10000").update();
        jdbc.sql("set query_statistics true").update();

        StoryRun run = start("open-vstorage-shutdown").approve();
        run.endsAt("End_EnvironmentIsOff");

        long statements = jdbc.sql(STATEMENTS).query(Long.class).single();
        // the probes before a change depend on the order in which threads reach the gate
        List<String> commands =
                jdbc.sql("""
                select step || ' ' || node || ' ' || name from command
                where root_id = ? and command_id not like '%.which-machine' order by 1""").param(run.id()).query(String.class).list();
        System.out.printf(
                "%d statements, %d commands, SHA-256 %.12s%n",
                statements, commands.size(), DigestUtils.sha256Hex(String.join("\n", commands)));
        assertThat(commands).isNotEmpty();
    }
}
