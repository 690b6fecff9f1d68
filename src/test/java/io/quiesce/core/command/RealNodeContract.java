package io.quiesce.core.command;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The further guarantees of a runner with a real shell behind it. Uses only harmless programs. */
public abstract class RealNodeContract extends CommandRunnerContract {

    private static final int HUNDRED_MB = 100 * 1024 * 1024;

    /** How much of a stream the runner under test keeps. */
    protected abstract int outputCapBytes();

    protected int hugeBytes() {
        return HUNDRED_MB;
    }

    /** Cuts every connection to {@link #node}. The node keeps running. */
    protected abstract void cutLines() throws Exception;

    /** The names in the directory where {@link #node} keeps jobs. */
    protected abstract List<String> kept() throws Exception;

    @Test
    final void aNodeTellsWhetherAnActHasReachedIt() {
        Command act = Command.change(newId(), "true", Duration.ofSeconds(30));
        CommandResult before = runner().run(node(), act.arrivalProbe());
        runner().run(node(), act);
        CommandResult after = runner().run(node(), act.arrivalProbe());

        assertThat(List.of(before, after))
                .containsExactly(new Exited(1, Output.EMPTY, Output.EMPTY), new Exited(0, Output.EMPTY, Output.EMPTY));
    }

    @ParameterizedTest
    @EnumSource(names = {"READ", "ACT"})
    final void runsAScriptWithItsFilesAndValuesAndRemovesThem(Command.Kind kind) throws Exception {
        String odd = "it's \\ \"$(echo ü)\" `x` %s";
        Command command = new Command(newId(), "scripts/a/go.sh " + CommandLine.quote(odd), "", kind, PATIENT)
                .withScript(script(
                        "cd /; . \"$(dirname \"$0\")/lib.sh\"; say \"$1\" \"$QUIESCE_FACT_ODD\"; cat; exit 7",
                        "# " + "x".repeat(200_000) + "\nsay() { printf '%s\\n' \"$@\" 'é\\'; }",
                        odd + "\n"));

        assertThat(runner().run(node(), command))
                .isEqualTo(new Exited(7, Output.of(odd + "\n" + odd + "\n\né\\\n"), Output.EMPTY));
        assertThat(kept()).noneMatch(name -> name.startsWith(command.id() + "."));
    }

    @Test
    final void removesAScriptThatHadToBeKilled() throws Exception {
        Command command = Command.readOnly(newId(), "scripts/a/go.sh", Duration.ofSeconds(3))
                .withScript(script("trap '' TERM; echo begun; sleep 60", "", ""));

        assertThat(runner().run(node(), command)).isInstanceOfSatisfying(TimedOut.class, late -> {
            assertThat(late.out().text()).isEqualTo("begun\n");
            assertThat(late.left()).isZero();
        });
        assertThat(kept()).noneMatch(name -> name.startsWith(command.id()));
    }

    @Test
    final void removesTheScriptOfAChangeThatIsStopped() throws Exception {
        Command change = Command.change(newId(), "scripts/a/go.sh", Duration.ofSeconds(1))
                .withScript(script("trap '' TERM; sleep 60", "", ""));
        runner().run(node(), change);
        await().until(() ->
                kept().stream().anyMatch(name -> name.startsWith(change.id() + ScriptDelivery.FOLDER_MARK)));

        runner().stop(node(), change.id());

        assertThat(kept()).noneMatch(name -> name.startsWith(change.id()));
    }

    @ParameterizedTest
    @EnumSource(names = {"READ", "ACT"})
    final void aSecretReachesACommandInNoArgumentAndNoFile(Command.Kind kind) {
        String odd = "zq" + "wire it's \\n \"$(echo ü)\" `x` %s!\r\n\n second";
        CommandSecrets secrets = new CommandSecrets(Map.of("ODD", odd), Set.of("ab"), Set.of("ab"), Optional.empty());
        String look = "printf '%s|' \"$QUIESCE_SECRET_ODD\"; cat;"
                + " { ps axww -o command=; cat .quiesce/\"$QUIESCE_COMMAND\"*/in; } 2>/dev/null | grep -c 'z[q]wire'";
        Command line = new Command(newId(), look, "input|", kind, PATIENT);
        Command script = new Command(newId(), "scripts/a/go.sh", "", kind, PATIENT).withScript(script(look, "", ""));

        assertThat(runner().run(node(), line.withSecrets(secrets)))
                .isEqualTo(new Exited(1, Output.of(odd + "|input|0\n"), Output.EMPTY));
        assertThat(runner().run(node(), script.withSecrets(secrets)))
                .isEqualTo(new Exited(1, Output.of(odd + "|0\n"), Output.EMPTY));
    }

    @Test
    final void withoutItsSecretAChangeIsFollowedButNotStartedAndItsOutputIsWithheld() {
        Command change = Command.change(newId(), "echo $QUIESCE_SECRET_A; exit 4", PATIENT);
        Command without = change.withSecrets(new CommandSecrets(Map.of(), Set.of(), Set.of("cd"), Optional.of("off")));
        assertThat(runner().run(node(), without))
                .isEqualTo(new CommandResult.NotStarted(CommandResult.Reason.NO_SECRET, "off"));

        Set<String> tags = Set.of("ab", "cd");
        Command with = change.withSecrets(new CommandSecrets(Map.of("A", "zq-a"), tags, tags, Optional.empty()));
        assertThat(runner().run(node(), with)).isEqualTo(new Exited(4, Output.of("zq-a\n"), Output.EMPTY));

        assertThat(runner().run(node(), without)).isInstanceOfSatisfying(Exited.class, exited -> {
            assertThat(exited.code()).isEqualTo(4);
            assertThat(exited.out().text()).startsWith("[masked]").doesNotContain("zq-a");
        });
    }

    private static ScriptCall script(String text, String library, String fact) {
        Map<String, String> files = Map.of("scripts/a/go.sh", text, "scripts/a/lib.sh", library);
        return new ScriptCall(
                new Script("scripts/a/go.sh", "", List.of("sh"), files), Map.of("QUIESCE_FACT_ODD", fact));
    }

    @Test
    final void keepsTheBeginningOfAHugeOutputAndMeasuresAllOfIt() throws Exception {
        CommandResult result = runner().run(
                        node(),
                        Command.readOnly(
                                newId(),
                                "yes 0123456789abcde | head -c " + hugeBytes() + "; yes e | head -c 3000000 >&2",
                                Duration.ofSeconds(60)));

        assertThat(result).isInstanceOfSatisfying(Exited.class, e -> {
            assertThat(e.code()).isZero();
            assertThat(e.out().bytes()).isEqualTo(hugeBytes());
            assertThat(e.out().text()).hasSize(outputCapBytes()).startsWith("0123456789abcde\n0123");
            assertThat(e.out().truncated()).isTrue();
            assertThat(e.out().sha256()).isEqualTo(sha256OfRepeated("0123456789abcde\n", hugeBytes()));
            assertThat(e.err().bytes()).isEqualTo(3_000_000);
        });
    }

    @Test
    final void anActsHugeOutputIsCappedOnItsNode() {
        int length = 10 * outputCapBytes();
        Command act = Command.change(newId(), "yes 0123456789abcde | head -c " + length + "; echo z >&2", PATIENT);

        assertThat(runner().run(node(), act)).isInstanceOfSatisfying(Exited.class, e -> {
            assertThat(e.out().bytes()).isEqualTo(length);
            assertThat(e.out().text()).hasSize(outputCapBytes());
            assertThat(e.out().sha256()).isEqualTo(sha256OfRepeated("0123456789abcde\n", length));
            assertThat(e.err()).isEqualTo(Output.of("z\n"));
        });
        runner().stop(node(), act.id());
    }

    @Test
    final void aFloodingActRunsUnhinderedAndLeavesLittleOnItsNode() {
        Command act = Command.change(newId(), flood() + "; sleep 1.5; " + flood() + "; echo z >&2; exit 7", PATIENT);

        assertThat(runner().run(node(), act)).isInstanceOfSatisfying(Exited.class, e -> {
            assertThat(e.code()).isEqualTo(7);
            assertThat(e.out().text()).hasSize(outputCapBytes()).startsWith("0123456789abcde\n0123");
            assertThat(e.out().bytes()).isBetween(10L * outputCapBytes(), 2L * HUNDRED_MB);
            assertThat(e.out().truncated()).isTrue();
            assertThat(e.out().sha256()).isEmpty();
            assertThat(e.err()).isEqualTo(Output.of("z\n"));
        });
        assertThat(keptOfOutput(act.id())).isLessThanOrEqualTo(16 * outputCapBytes());
        runner().stop(node(), act.id());
    }

    @Test
    final void anActThatFloodsItsNodeIsCutWhileNobodyAsksForIt() {
        Command act = Command.change(newId(), flood() + "; sleep 3.5; echo z >&2; exit 7", Duration.ofMillis(300));

        assertThat(runner().run(node(), act)).isInstanceOf(TimedOut.class);

        await().atMost(10, SECONDS)
                .until(() -> read("read n < .quiesce/" + act.id() + "/out.cut")
                        .equals(new Exited(0, Output.EMPTY, Output.EMPTY)));
        assertThat(runner().run(node(), new Command(act.id(), act.line(), "", Command.Kind.ACT, PATIENT)))
                .isInstanceOfSatisfying(Exited.class, e -> {
                    assertThat(e.code()).isEqualTo(7);
                    assertThat(e.out().bytes()).isGreaterThan(10L * outputCapBytes());
                    assertThat(e.err()).isEqualTo(Output.of("z\n"));
                });
        assertThat(keptOfOutput(act.id())).isLessThanOrEqualTo(16 * outputCapBytes());
        runner().stop(node(), act.id());
    }

    @Test
    final void anActThatFloodsItsNodeForEverIsEndedWithWhoWatchesIt() throws Exception {
        Command act =
                Command.change(newId(), "trap '' TERM; while :; do echo 0123456789abcde; done", Duration.ofMillis(300));
        assertThat(runner().run(node(), act)).isInstanceOf(TimedOut.class);

        assertThat(left(runner().stop(node(), act.id()))).isZero();

        assertThat(markedProcesses(act)).isEmpty();
        assertThat(kept()).doesNotContain(act.id());
    }

    @Test
    final void theWatcherProcessEndsWithItsAct() {
        Command act = Command.change(newId(), "sleep 1.2", PATIENT);

        assertThat(runner().run(node(), act)).isEqualTo(new Exited(0, Output.EMPTY, Output.EMPTY));

        assertThat(markedProcesses(act)).isEmpty();
        runner().stop(node(), act.id());
    }

    private List<String> markedProcesses(Command command) {
        String line = "ps axeww -o command= | awk -v id=ID 'index($0 \" \", \"QUIESCE\" \"_COMMAND=\" id \" \")'";
        return ((Exited) read(line.replace("ID", command.id()))).out().lines();
    }

    private static String flood() {
        return "yes 0123456789abcde | head -c " + HUNDRED_MB;
    }

    /** Returns the size of the file in which {@link #node} keeps a job's output. */
    private int keptOfOutput(String id) {
        return Integer.parseInt(
                ((Exited) read("wc -c < .quiesce/" + id + "/out")).out().text().strip());
    }

    @Test
    final void oddBytesNeitherBreakNorVanish() throws Exception {
        CommandResult result = read("printf 'a\\377\\000\\303b\\n'");

        assertThat(result).isInstanceOfSatisfying(Exited.class, e -> {
            assertThat(e.out().bytes()).isEqualTo(6);
            assertThat(e.out().text()).isEqualTo("a\uFFFD\0\uFFFDb\n");
            assertThat(e.out().truncated()).isFalse();
        });
    }

    @Test
    final void handsStandardInputToReadsAndActs() {
        String text = "it's\n$HOME `id`\n" + "x".repeat(50_000) + "\n";
        Command act = Command.change(newId(), "cat", PATIENT).withInput(text);

        assertThat(runner().run(
                                node(),
                                Command.readOnly(newId(), "cat", PATIENT).withInput(text)))
                .isEqualTo(printed(text));
        assertThat(runner().run(node(), act)).isEqualTo(printed(text));
        runner().stop(node(), act.id());
    }

    @Test
    final void nastyArgumentsArriveUnchanged() {
        List<String> nasty =
                List.of("", " ", "'", "\"", "a'b\"c", "$HOME", "`id`", "$(id)", "\\", "a\nb", "*", "-n", "ü✓");
        String line = CommandLine.build("printf", "%s|") + " "
                + String.join(" ", nasty.stream().map(CommandLine::quote).toList());
        String expected = String.join("|", nasty) + "|";
        Command act = Command.change(newId(), line, PATIENT);

        assertThat(read(line)).isEqualTo(printed(expected));
        assertThat(runner().run(node(), act)).isEqualTo(printed(expected));
        runner().stop(node(), act.id());
    }

    @Test
    final void runsInThePlainLocaleWithTheSystemDirectoriesLast() {
        assertThat(read("echo $LC_ALL; echo $PATH"))
                .isInstanceOfSatisfying(
                        Exited.class,
                        e -> assertThat(e.out().lines()).hasSize(2).satisfies(lines -> {
                            assertThat(lines.get(0)).isEqualTo("C");
                            assertThat(lines.get(1)).endsWith(":/usr/sbin:/sbin:/usr/local/sbin");
                        }));
    }

    @Test
    final void aUsersLineGetsTheLocaleOfTheHostAndNoScriptOfOurs() {
        String line = "printenv | grep -E '^(LC_ALL=C$|QUIESCE_(SH|ARGS|LINE|LEADER)=)'";
        Command parsed = Command.change(newId(), line, PATIENT);
        Command users = Command.change(newId(), line, PATIENT).inHostLocale();
        Exited none = new Exited(1, Output.EMPTY, Output.EMPTY);

        assertThat(runner().run(node(), parsed)).isEqualTo(printed("LC_ALL=C\n"));
        assertThat(runner().run(node(), users)).isEqualTo(none);
        assertThat(runner().run(node(), Command.readOnly(newId(), line, PATIENT).inHostLocale()))
                .isEqualTo(none);
        runner().stop(node(), parsed.id());
        runner().stop(node(), users.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"pgrep -f NAME; exit $?", "case $(ps axww) in *NAME*) exit 0;; esac; exit 1"})
    final void aSearchForProcessesFindsNeitherItsOwnLineNorItsId(String search) {
        String name = "worker-" + System.nanoTime();
        String line = search.replace("NAME", name);
        Command act = Command.change(newId() + name, line, PATIENT);
        Exited none = new Exited(1, Output.EMPTY, Output.EMPTY);

        assertThat(runner().run(node(), Command.readOnly(newId() + name, line, PATIENT)))
                .isEqualTo(none);
        assertThat(runner().run(node(), act)).isEqualTo(none);
        runner().stop(node(), act.id());
    }

    @Test
    final void aSignalIsAnExitCode() {
        assertThat(read("kill -TERM $$"))
                .isInstanceOfSatisfying(Exited.class, e -> assertThat(e.code()).isEqualTo(143));
    }

    @Test
    final void aChildThatHoldsTheOutputDoesNotHoldTheAnswer() {
        Command read = Command.readOnly(newId(), "sleep 40.222 & echo started; exit 5", PATIENT);
        long begin = System.nanoTime();

        assertThat(runner().run(node(), read)).isEqualTo(new Exited(5, Output.of("started\n"), Output.EMPTY));
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(10));
        assertThat(left(runner().stop(node(), read.id()))).isZero();
    }

    @Test
    final void killsAlsoWhatTrapsTheSignalOrLeavesItsSession() {
        String deaf = "trap '' TERM; setsid sleep 41.333 & (trap '' TERM; sleep 41.333) & sleep 41.333";
        CommandResult result = runner().run(node(), Command.readOnly(newId(), deaf, Duration.ofMillis(800)));

        assertThat(result)
                .isInstanceOfSatisfying(
                        TimedOut.class, late -> assertThat(late.left()).isZero());
        assertThat(processes("41.333")).isEqualTo(Output.EMPTY);
    }

    @Test
    final void killsNothingOfALongerId() {
        String id = newId();
        Command other = Command.change(id + "0", "sleep 3; echo alive", PATIENT);
        CompletableFuture<CommandResult> running = CompletableFuture.supplyAsync(() -> runner().run(node(), other));
        await().atMost(10, SECONDS).until(() -> kept().contains(other.id()));

        runner().run(node(), Command.readOnly(id, "sleep 42.444", Duration.ofMillis(300)));

        assertThat(running.join()).isEqualTo(printed("alive\n"));
        runner().stop(node(), id);
    }

    @Test
    final void anActLaunchedByTwoAtOnceIsStartedOnce() {
        Command act = Command.change(newId(), "sleep 0.5; mktemp -u once-XXXXXXXXXX", PATIENT);

        List<CompletableFuture<CommandResult>> both = List.of(
                CompletableFuture.supplyAsync(() -> runner().run(node(), act)),
                CompletableFuture.supplyAsync(() -> runner().run(node(), act)));

        assertThat(both.get(0).join())
                .isInstanceOf(Exited.class)
                .isEqualTo(both.get(1).join());
        runner().stop(node(), act.id());
    }

    @Test
    final void anActGoesOnAfterItsDeadlineAndIsAttachedAgain() {
        String id = newId();
        Command act = Command.change(id, untilToldToGoOn(id) + "; echo done; exit 4", Duration.ofMillis(300));

        assertThat(runner().run(node(), act))
                .isInstanceOfSatisfying(
                        TimedOut.class, late -> assertThat(late.left()).isEqualTo(-1));
        goOn(id);
        assertThat(runner().run(node(), new Command(act.id(), act.line(), "", Command.Kind.ACT, PATIENT)))
                .isEqualTo(new Exited(4, Output.of("done\n"), Output.EMPTY));
        runner().stop(node(), act.id());
    }

    @Test
    final void waitingForAnActLeavesNoTimerBehind() {
        String id = newId();
        Command act = Command.change(id, untilToldToGoOn(id), Duration.ofMillis(47_123));
        CompletableFuture<CommandResult> waiting = CompletableFuture.supplyAsync(() -> runner().run(node(), act));
        await().atMost(10, SECONDS).until(() -> !processes("47.123").text().isEmpty());

        goOn(id);

        assertThat(waiting.join()).isEqualTo(new Exited(0, Output.EMPTY, Output.EMPTY));
        await().atMost(10, SECONDS).until(() -> processes("47.123").text().isEmpty());
        runner().stop(node(), act.id());
    }

    @Test
    final void anActSurvivesACutLineAndIsAttachedAgain() throws Exception {
        String id = newId();
        Command act = Command.change(id, untilToldToGoOn(id) + "; echo survived", PATIENT);
        CompletableFuture<CommandResult> first = CompletableFuture.supplyAsync(() -> runner().run(node(), act));
        await().atMost(10, SECONDS).until(() -> kept().contains(act.id()));

        cutLines();

        assertThat(first.join()).isInstanceOf(ConnectionLost.class);
        goOn(id);
        assertThat(runner().run(node(), act)).isEqualTo(printed("survived\n"));
        runner().stop(node(), act.id());
    }

    @Test
    final void anActThatWasKilledWithoutAnExitCodeIsLost() throws Exception {
        // kills the parent shell, which would have stored the exit code
        Command act = Command.change(newId(), "kill -KILL $PPID; sleep 0.2", PATIENT);

        assertThat(runner().run(node(), act))
                .isInstanceOfSatisfying(
                        ConnectionLost.class, e -> assertThat(e.why()).contains("without an exit code"));
        assertThat(runner().run(node(), act)).isInstanceOf(ConnectionLost.class);
        runner().stop(node(), act.id());
        assertThat(kept()).doesNotContain(act.id());
    }

    @Test
    final void aLastActAnswersWithinSecondsAndLeavesNothingBehind() {
        String id = newId();
        Command act = Command.lastChange(id, untilToldToGoOn(id) + "; echo off", PATIENT);

        assertThat(runner().run(node(), act)).isEqualTo(new Exited(0, Output.EMPTY, Output.EMPTY));

        goOn(id);
        await().atMost(10, SECONDS).until(() -> !kept().contains(act.id()));
    }

    @Test
    final void aLastActThatItsHostEndsLeavesNothingBehind() {
        Command act = Command.lastChange(newId(), "sleep 1000", PATIENT);
        runner().run(node(), act);

        // systemd sends several signals to the leftover processes of a login
        String end = "until [ -s .quiesce/ID/pid ]; do sleep 0.1; done; read p < .quiesce/ID/pid; kill -TERM -$p;"
                + " while kill -HUP -$p 2>&-; do :; done";
        runner().run(node(), Command.readOnly(newId(), end.replace("ID", act.id()), PATIENT));

        await().atMost(10, SECONDS).until(() -> !kept().contains(act.id()));
    }

    @Test
    final void aLastActThatIsRefusedSaysSoAlthoughItWaitsForASecond() {
        Command act = Command.lastChange(newId(), "sleep 1; echo 'must be root' >&2; exit 1", PATIENT);

        assertThat(runner().run(node(), act)).isEqualTo(new Exited(1, Output.EMPTY, Output.of("must be root\n")));
        runner().stop(node(), act.id());
    }

    @Test
    final void aLongActAnswersAtOnceAndSaysLaterHowItEnded() {
        String id = newId();
        Command act = Command.longChange(id, untilToldToGoOn(id) + "; echo 'volumes are open' >&2; exit 3", PATIENT);

        assertThat(runner().run(node(), act)).isEqualTo(new Exited(0, Output.EMPTY, Output.EMPTY));

        goOn(id);
        Exited refused = new Exited(3, Output.EMPTY, Output.of("volumes are open\n"));
        await().atMost(10, SECONDS).until(() -> runner().run(node(), act).equals(refused));
        runner().stop(node(), act.id());
    }

    @Test
    final void aLongActThatHasEndedWellIsNotStartedAgain() {
        Command act = Command.longChange(newId(), "echo left", PATIENT);

        Exited left = printed("left\n");
        await().atMost(10, SECONDS).until(() -> runner().run(node(), act).equals(left));

        assertThat(runner().run(node(), act)).isEqualTo(printed("left\n"));
        runner().stop(node(), act.id());
    }

    @Test
    final void aForgottenActIsRemovedWithTheNextOne() throws Exception {
        Command first = Command.change(newId(), "true", PATIENT);
        Command next = Command.change(newId(), "true", PATIENT);
        runner().run(node(), first);
        assertThat(kept()).contains(first.id());

        runner().forget(node(), first.id());
        runner().run(node(), next);

        assertThat(kept()).contains(next.id()).doesNotContain(first.id());
        runner().stop(node(), next.id());
    }

    @Test
    final void stopEndsAllActsOfAPrefixAndRemovesWhatTheyKept() throws Exception {
        String run = newId();
        Command one = Command.change(run + ".1", "trap '' TERM; while :; do sleep 0.3; done", Duration.ofMillis(200));
        Command two = Command.change(run + ".2", "setsid sleep 43.555 & wait", Duration.ofMillis(200));
        assertThat(runner().run(node(), one)).isInstanceOf(TimedOut.class);
        assertThat(runner().run(node(), two)).isInstanceOf(TimedOut.class);

        assertThat(left(runner().stop(node(), run))).isZero();

        assertThat(kept()).noneMatch(name -> name.startsWith(run));
        assertThat(processes("43.555")).isEqualTo(Output.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(trap '' TERM; sleep 45.111) & wait",
                "setsid sleep 45.111 & sleep 46",
                "trap '' TERM; setsid sleep 45.111 & sleep 46",
                "(setsid sh -c 'sleep 45.111 & exit 0' &) ; exec sleep 46",
                "trap '' TERM; (setsid sh -c '(sleep 45.111 &) ; exit 0' &) ; sleep 46",
                "kill -KILL $PPID; sleep 45.111",
                "env -i PATH=\"$PATH\" sleep 45.111",
                "trap '' TERM; env -i PATH=\"$PATH\" setsid sleep 45.111 & wait",
                "env -i PATH=\"$PATH\" sh -c \"trap '' TERM; sleep 45.111; sleep 45.111\""
            })
    final void stopEndsProcessesThatResistOrHide(String line) throws Exception {
        Command act = Command.change(newId(), line, Duration.ofMillis(500));
        runner().run(node(), act);
        await().atMost(10, SECONDS).until(() -> processes("45.111").equals(Output.of("sleep 45.111\n")));

        assertThat(left(runner().stop(node(), act.id()))).isZero();

        assertThat(processes("45.111")).isEqualTo(Output.EMPTY);
        assertThat(kept()).doesNotContain(act.id());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"nohup sleep TIME >&- 2>&- &", "setsid sleep TIME &", "sleep TIME &", "(sleep TIME; true) &"})
    final void stopSparesWhatAFinishedCommandLeftRunning(String start) throws Exception {
        String run = newId();
        String seconds = "25." + Math.abs(start.hashCode());
        String line = start.replace("TIME", seconds);
        Output both = Output.of(("sleep " + seconds + "\n").repeat(2));
        runner().run(node(), Command.change(run + ".1", line, PATIENT));
        runner().run(node(), Command.readOnly(run + ".2", line, PATIENT));
        runner().run(node(), Command.change(run + ".10", "sleep 48.888", Duration.ofMillis(200)));
        await().atMost(10, SECONDS).until(() -> processes(seconds).equals(both));

        assertThat(left(runner().stop(node(), run))).isZero();

        assertThat(processes(seconds)).isEqualTo(both);
        assertThat(processes("48.888")).isEqualTo(Output.EMPTY);
        assertThat(kept()).noneMatch(name -> name.startsWith(run));
    }

    @Test
    final void aDaemonLeftOnPurposeOutlivesStopAlsoWhileItsParentWaitsForIt() {
        String starts = CommandLine.leavingDaemon("sh", "-c", "env -i PATH=\"$PATH\" sleep 27.111; exit 0");
        Command act = Command.change(newId(), starts, Duration.ofMillis(500));
        runner().run(node(), act);
        await().atMost(10, SECONDS).until(() -> processes("27.111").equals(Output.of("sleep 27.111\n")));

        assertThat(left(runner().stop(node(), act.id()))).isZero();

        assertThat(processes("27.111")).isEqualTo(Output.of("sleep 27.111\n"));
    }

    @Test
    final void aDaemonLeftOnPurposeOutlivesStop() throws Exception {
        Command act = Command.change(newId(), CommandLine.leavingDaemon("setsid", "sleep", "26.666") + " &", PATIENT);
        runner().run(node(), act);
        await().atMost(10, SECONDS).until(() -> processes("26.666").equals(Output.of("sleep 26.666\n")));

        assertThat(left(runner().stop(node(), act.id()))).isZero();

        assertThat(processes("26.666")).isEqualTo(Output.of("sleep 26.666\n"));
    }

    @Test
    final void anInterruptKillsAReadAndLeavesAnActAlone() throws Exception {
        Command read = Command.readOnly(newId(), "sleep 44.777", PATIENT);
        String id = newId();
        Command act = Command.change(id, untilToldToGoOn(id) + "; echo done", PATIENT);

        assertThat(interrupted(
                        read,
                        () -> read("ps axww -o command= | awk '$1 == \"sleep\" && $2 == \"44.777\"'")
                                .equals(printed("sleep 44.777\n"))))
                .isInstanceOfSatisfying(
                        TimedOut.class, e -> assertThat(e.left()).isIn(0, -1));
        await().atMost(10, SECONDS).until(() -> processes("44.777").equals(Output.EMPTY));
        assertThat(interrupted(act, () -> kept().contains(act.id()))).isInstanceOf(TimedOut.class);
        goOn(id);
        assertThat(runner().run(node(), act)).isEqualTo(printed("done\n"));
        runner().stop(node(), act.id());
    }

    @Test
    final void whoeverIsInterruptedBeforehandSendsNothing() throws Exception {
        Command act = Command.change(newId(), "true", PATIENT);

        assertThat(interrupted(act, null))
                .isInstanceOfSatisfying(
                        NotStarted.class, not -> assertThat(not.reason()).isEqualTo(Reason.CANCELLED));
        assertThat(kept()).doesNotContain(act.id());
    }

    /** Runs a command and interrupts its thread once {@code when} holds, or beforehand if {@code when} is null. */
    private CommandResult interrupted(Command command, Callable<Boolean> when) throws Exception {
        AtomicReference<CommandResult> result = new AtomicReference<>();
        AtomicReference<Boolean> flag = new AtomicReference<>();
        Thread caller = new Thread(() -> {
            if (when == null) {
                Thread.currentThread().interrupt();
            }
            result.set(runner().run(node(), command));
            flag.set(Thread.currentThread().isInterrupted());
        });
        caller.start();
        if (when != null) {
            await().atMost(10, SECONDS).until(when);
            caller.interrupt();
        }
        caller.join(15_000);
        assertThat(flag.get()).as("the interrupt flag is set again").isTrue();
        return result.get();
    }

    /** Returns a command line that blocks until {@link #goOn} is called. */
    private static String untilToldToGoOn(String act) {
        return "until [ -e .quiesce/" + act + "/go ]; do sleep 0.1; done";
    }

    private void goOn(String act) {
        await().atMost(10, SECONDS)
                .until(() -> read("touch .quiesce/" + act + "/go").equals(new Exited(0, Output.EMPTY, Output.EMPTY)));
    }

    /** Lists the matching sleep processes of {@link #node} only. Other local nodes may be running the same test. */
    private Output processes(String seconds) {
        String line = "ps axww -o pid=,command= | while read -r pid command; do"
                + " if [ \"$command\" = 'sleep SECONDS' ] && [ \"$(readlink /proc/$pid/cwd)\" = \"$(pwd -P)\" ]; then"
                + " echo \"$command\"; fi; done";
        return ((Exited) read(line.replace("SECONDS", seconds))).out();
    }

    private static int left(CommandResult stopped) {
        assertThat(stopped).isInstanceOf(Exited.class);
        List<String> lines = ((Exited) stopped).out().lines();
        return Integer.parseInt(lines.get(lines.size() - 1));
    }

    private static String sha256OfRepeated(String piece, int length) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] bytes = piece.repeat(4096).getBytes(StandardCharsets.US_ASCII);
            for (int done = 0; done < length; done += bytes.length) {
                digest.update(bytes, 0, Math.min(bytes.length, length - done));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
