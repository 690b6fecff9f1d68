package io.quiesce.remote.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.CommandSecrets;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.Tolerance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretRunnerTest {

    private static final Target NODE = new Target("c", "n");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private final List<Command> sent = new ArrayList<>();
    private CommandResult answer = new Exited(0, Output.EMPTY, Output.EMPTY);

    private SecretRunner runner(String other) {
        Map<String, SecretSource> secrets = Map.of(
                "DB", new SecretVariable("DB"),
                "OTHER", new SecretVariable("OTHER"),
                "FILE", new SecretFile(folder.resolve("file")));
        Cluster cluster = new Cluster(
                "c",
                Stack.called("hosts"),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                Schedule.NONE,
                Optional.empty(),
                secrets,
                Tolerance.AS_SHIPPED);
        return new SecretRunner(
                new Shells(),
                new Inventory(List.of(cluster)),
                new SecretFetcher(Map.of("DB", "zq-database", "OTHER", other)));
    }

    private SecretRunner runner() {
        return runner("zq-another");
    }

    private CommandSecrets lastGiven() {
        return sent.get(sent.size() - 1).secrets();
    }

    @Test
    void givesOnlyTheSecretsThatALineOrItsScriptNames() {
        Script script = new Script("s/a", "", List.of("sh"), Map.of("s/a", ". b", "s/b", "x=${QUIESCE_SECRET_OTHER}"));

        runner().run(
                        NODE,
                        Command.readOnly("a", "P=$QUIESCE_SECRET_DB psql", LIMIT)
                                .fromUser());
        assertThat(lastGiven().values()).isEqualTo(Map.of("DB", "zq-database"));
        runner().run(
                        NODE,
                        Command.readOnly("a", "s/a", LIMIT)
                                .withScript(new ScriptCall(script, Map.of()))
                                .fromUser());
        assertThat(lastGiven().values()).isEqualTo(Map.of("OTHER", "zq-another"));
        assertThat(sent.toString() + lastGiven()).doesNotContain("zq-");
    }

    @Test
    void neitherAValueNorANameFromAHostCanAskForASecret() {
        String filled = FilledLine.of("echo {{reason}}").fill(Map.of("reason", List.of("$QUIESCE_SECRET_DB")));

        runner().run(NODE, Command.readOnly("a", filled, LIMIT).fromUser());
        runner().run(NODE, Command.readOnly("a", "virsh domstate QUIESCE_SECRET_DB", LIMIT));

        assertThat(sent).extracting(Command::secrets).containsExactly(CommandSecrets.NONE, CommandSecrets.NONE);
    }

    @Test
    void withoutItsSecretAReadIsNotSentAndAChangeMayOnlyAttach() {
        String line = "echo $QUIESCE_SECRET_DB $QUIESCE_SECRET_FILE";

        assertThat(runner().run(NODE, Command.readOnly("a", line, LIMIT).fromUser()))
                .isInstanceOfSatisfying(
                        NotStarted.class, unsent -> assertThat(unsent.reason()).isEqualTo(Reason.NO_SECRET));
        assertThat(sent).isEmpty();

        runner().run(NODE, Command.change("a", line, LIMIT).fromUser());
        assertThat(lastGiven().values()).isEmpty();
        assertThat(lastGiven().missing().orElseThrow()).contains("FILE", "is not there");
    }

    @Test
    void onlyTheEngineThatSawAChangedValueCanMaskIt() throws Exception {
        Command change = Command.change("a", "echo $QUIESCE_SECRET_FILE", LIMIT).fromUser();
        Files.writeString(folder.resolve("file"), "zq-before");
        SecretRunner first = runner();
        first.run(NODE, change);
        CommandSecrets launched = lastGiven();
        assertThat(launched.tags()).hasSize(1);

        runner().run(NODE, Command.change("a", "scripts/known-by-its-name-alone", LIMIT));
        assertThat(lastGiven().maskable()).containsAll(launched.tags());

        Files.writeString(folder.resolve("file"), "zq-after");
        first.run(NODE, change);
        assertThat(lastGiven().maskable()).containsAll(launched.tags());
        runner().run(NODE, change);
        assertThat(lastGiven().maskable()).doesNotContainAnyElementsOf(launched.tags());
    }

    @Test
    void masksASecretThatTheCommandDidNotGetAndDropsTheDigest() {
        answer = new Exited(1, Output.of("zq-never-given\n"), new Output("cut at zq-nev", 900, "digest", true));

        assertThat(runner("zq-never-given")
                        .run(NODE, Command.readOnly("a", "cat db.conf", LIMIT).fromUser()))
                .isEqualTo(new Exited(1, Output.of("[masked]\n"), new Output("cut at [masked]", 900, "", true)));
    }

    @Test
    void masksWhatAKilledCommandHadBegunToPrint() {
        answer = new TimedOut(LIMIT, Output.of("zq-datab"), Output.EMPTY, 0);

        assertThat(runner().run(NODE, Command.readOnly("a", "slow", LIMIT)))
                .isEqualTo(new TimedOut(LIMIT, Output.of("[masked]"), Output.EMPTY, 0));
    }

    @Test
    void aParserOfOursSeesAVolumeThatIsNamedLikeASecret() {
        answer = new Exited(0, Output.of("zq-database"), Output.of("zq-database"));

        assertThat(runner().run(NODE, Command.readOnly("a", "vxprint", LIMIT)))
                .isEqualTo(new Exited(0, Output.of("zq-database"), Output.of("[masked]")));
    }

    private String shownBy(SecretRunner runner, String id, String printed) {
        answer = new Exited(0, Output.of(printed), Output.EMPTY);
        Command command = Command.readOnly("a", "cat db.conf", LIMIT).fromUser().withId(id);
        return ((Exited) runner.run(NODE, command)).out().text();
    }

    @Test
    void theNextRunMasksARotatedSecretThatItDoesNotName() throws Exception {
        SecretRunner runner = runner();
        Files.writeString(folder.resolve("file"), "zq-january");
        shownBy(runner, "first.a", "");

        Files.writeString(folder.resolve("file"), "zq-february");

        assertThat(shownBy(runner, "second.a", "zq-february")).isEqualTo("[masked]");
    }

    @Test
    void aSecretThatCouldNotBeFetchedIsTriedAgainInTheSameRun() throws Exception {
        SecretRunner runner = runner();
        shownBy(runner, "run.a", "");

        Files.writeString(folder.resolve("file"), "zq-store-is-back");

        assertThat(shownBy(runner, "run.b", "zq-store-is-back")).isEqualTo("[masked]");
    }

    @Test
    void aPollCarriesNoSecret() {
        Command poll = Command.change("a", "echo $QUIESCE_SECRET_DB", LIMIT)
                .fromUser()
                .withJob(new Command.Job(true, Optional.empty(), ExpectedMachine.ANY, true));

        runner().run(NODE, poll);

        assertThat(lastGiven().values()).isEmpty();
        assertThat(lastGiven().maskable()).isNotEmpty();
    }

    private final class Shells implements CommandRunner {

        @Override
        public CommandResult run(Target target, Command command) {
            sent.add(command);
            return answer;
        }

        @Override
        public void forget(Target target, String id) {}

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            return answer;
        }
    }
}
