package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.SeenNodes.LastSighting;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class SeenNodesTest {

    private static final Target NODE = new Target("ovs", "m1");

    private final JdbcClient jdbc = JdbcClient.create(database());
    private final SeenNodes seen =
            new SeenNodes(jdbc, Clock.fixed(Instant.parse("2026-03-01T03:00:00Z"), ZoneOffset.UTC));

    private void asked(ScriptedCommandRunner node) {
        CommandRunner watched = seen.watching(node);
        watched.run(NODE, Command.readOnly("look", "true", Duration.ofSeconds(1)));
    }

    private List<NodePresence> presence() {
        return seen.findAll().stream().map(LastSighting::presence).toList();
    }

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void aNodeThatAnswersIsOn() {
        asked(new ScriptedCommandRunner().when("true").prints(""));

        assertThat(presence()).containsExactly(NodePresence.UP);
    }

    @Test
    void aSightingThatCannotBeStoredDoesNotFailTheCommand() {
        jdbc.sql("drop table seen_node").update();
        CommandRunner watched =
                seen.watching(new ScriptedCommandRunner().when("true").prints("here"));

        CommandResult result = watched.run(NODE, Command.readOnly("look", "true", Duration.ofSeconds(1)));

        assertThat(result).isInstanceOf(CommandResult.Exited.class);
    }

    @Test
    void silenceAloneIsNotOff() {
        asked(new ScriptedCommandRunner().when("true").prints(""));
        asked(new ScriptedCommandRunner().when("true").isNotStarted(Reason.REFUSED));

        assertThat(presence()).containsExactly(NodePresence.UNKNOWN);
    }

    @Test
    void aNodeThatWasProvedOffStaysOffUntilItAnswers() {
        seen.saw(NODE, NodePresence.DOWN);
        asked(new ScriptedCommandRunner().when("true").isNotStarted(Reason.REFUSED));
        assertThat(presence()).containsExactly(NodePresence.DOWN);

        asked(new ScriptedCommandRunner().when("true").prints(""));

        assertThat(presence()).containsExactly(NodePresence.UP);
    }

    /** A host that has lost its power may come back with a clock that is behind. */
    @Test
    void aNodeThatAnswersIsNoLongerShutDownEvenIfTheClockWasSetBack() {
        SeenNodes earlier = new SeenNodes(jdbc, Clock.fixed(Instant.parse("2026-03-01T05:00:00Z"), ZoneOffset.UTC));
        earlier.saw(NODE, NodePresence.DOWN);
        earlier.wasShutDown(NODE);

        asked(new ScriptedCommandRunner().when("true").prints(""));

        assertThat(seen.findShutDown("ovs")).isEmpty();
        assertThat(presence()).containsExactly(NodePresence.UP);
    }
}
