package io.quiesce.remote.power;

import static io.quiesce.remote.power.Explanations.whyRefused;
import static io.quiesce.remote.power.Nodes.N1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Bmc.Ipmi;
import io.quiesce.inventory.IpmiPrivilege;
import io.quiesce.inventory.SecretSource;
import io.quiesce.remote.power.PowerState.Off;
import io.quiesce.remote.power.PowerState.On;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.SwitchResult.SwitchAccepted;
import io.quiesce.remote.power.SwitchResult.SwitchRefused;
import io.quiesce.remote.power.SwitchResult.Unclear;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real program on this host that answers as {@code ipmitool} did. */
class LocalIpmitoolTest {

    private static final Duration PLENTY = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofSeconds(3);

    @TempDir
    Path folder;

    private SimulatedIpmitool ipmitool;
    private Power power;

    @BeforeEach
    void aProgram() {
        ipmitool = new SimulatedIpmitool(folder);
        power = new Power(runner("s3cret"));
    }

    @Test
    void readsAndSwitches() {
        assertThat(power.read(N1)).isEqualTo(new Off());
        assertThat(power.switchOn(N1)).isEqualTo(new SwitchAccepted());
        assertThat(power.read(N1)).isEqualTo(new On());
        assertThat(power.forceOff(N1)).isEqualTo(new SwitchAccepted());
        assertThat(power.read(N1)).isEqualTo(new Off());
        assertThat(ipmitool.calls())
                .startsWith(
                        "-I lanplus -H 10.1.1.1 -U adm -C 3 -E chassis power status",
                        "-I lanplus -H 10.1.1.1 -U adm -C 3 -E chassis power on")
                .hasSize(5);
    }

    @Test
    void readsWhichMachineAControllerBelongsTo() {
        assertThat(power.uuid(N1)).isPresent().isEqualTo(SystemUuid.findIn("9f1c2d3e-4a5b-4c6d-8e7f-a0b1c2d3e4f5"));
        assertThat(ipmitool.calls()).containsExactly("-I lanplus -H 10.1.1.1 -U adm -C 3 -E mc guid");
    }

    @Test
    void givesThePasswordAndNothingElseOfItsEnvironment() {
        power.read(N1);

        assertThat(ipmitool.environment())
                .contains("IPMI_PASSWORD=s3cret", "LC_ALL=C")
                .allMatch(line -> line.matches("(IPMI_PASSWORD|LC_ALL|PATH|HOME|PWD|OLDPWD|SHLVL|_)=.*"));
    }

    @Test
    void aWrongPasswordIsARefusal() {
        assertThat(whyRefused(new Power(runner("wr0ng")).switchOn(N1)))
                .contains(
                        "the BMC at 10.1.1.1 refused the login of 'adm' as administrator, or is unreachable",
                        "likelier")
                .doesNotContain("wr0ng");
    }

    @Test
    void aTimeoutKillsIpmitoolAndItsChildren() {
        ipmitool.before("sleep 71.5 & echo $! > child; echo $$ > self; sleep 71.5");

        CommandResult result = runner("s3cret").run(N1, Command.power("a", "power on", SHORT));

        assertThat(result).isInstanceOfSatisfying(TimedOut.class, it -> {
            assertThat(it.after()).isBetween(SHORT, PLENTY);
            assertThat(it.err().text()).contains("the host that runs Quiesce", "10.1.1.1", "was ended");
        });
        assertThat(Power.switched(result)).isInstanceOf(Unclear.class);
        await().atMost(20, SECONDS).until(() -> !isAlive("self") && !isAlive("child"));
    }

    @Test
    void anInterruptEndsTheProgram() throws InterruptedException {
        ipmitool.before("echo $$ > self; sleep 72.5");
        AtomicReference<CommandResult> result = new AtomicReference<>();
        AtomicReference<Boolean> flag = new AtomicReference<>();
        Thread caller = new Thread(() -> {
            result.set(runner("s3cret").run(N1, Command.power("a", "power state", PLENTY)));
            flag.set(Thread.currentThread().isInterrupted());
        });
        caller.start();
        await().atMost(20, SECONDS).until(() -> !ipmitool.lines("self").isEmpty());

        caller.interrupt();
        caller.join(20_000);

        assertThat(result.get())
                .isInstanceOfSatisfying(
                        TimedOut.class, it -> assertThat(it.err().text()).contains("cancelled"));
        assertThat(flag.get()).isTrue();
        await().atMost(20, SECONDS).until(() -> !isAlive("self"));
    }

    @Test
    void readsBothStreamsToTheirEnd() {
        ipmitool.before("head -c 1000000 /dev/zero >&2");

        assertThat(power.read(N1)).isEqualTo(new Off());
    }

    /** Java closes the pipes at the exit unless a reader already waits in them, so the answer may or may not arrive. */
    @Test
    void waitsForNobodyWhoHoldsTheStreamsOpen() {
        ipmitool.before("sleep 73.5 & echo $! > child");

        SwitchResult result = power.switchOn(N1);

        assertThat(isAlive("child")).isTrue();
        process("child").ifPresent(ProcessHandle::destroy);
        assertThat(result).isInstanceOfAny(SwitchAccepted.class, Unclear.class);
        assertThat(ipmitool.calls()).hasSize(1);
    }

    @Test
    void saysPlainlyThatThereIsNoSuchProgram() {
        Power without = new Power(runner("s3cret", folder.resolve("nowhere")));

        assertThat(without.switchOn(N1))
                .isEqualTo(new SwitchRefused("ipmitool is not installed on the host that runs Quiesce"));
        assertThat(without.read(N1))
                .isEqualTo(new PowerUnknown("ipmitool is not installed on the host that runs Quiesce"));
    }

    @Test
    void saysThatTheProgramCannotBeStarted() throws IOException {
        Path noProgram = Files.writeString(folder.resolve("text"), "no program");

        assertThat(whyRefused(new Power(runner("s3cret", noProgram)).switchOn(N1)))
                .contains("ipmitool cannot be started on the host that runs Quiesce");
    }

    @Test
    void takesThePasswordFromACommand() {
        assertThat(poweredBy("printf 's3cret\\nlogin: adm\\n'", () -> true).switchOn(N1))
                .isEqualTo(new SwitchAccepted());
        assertThat(ipmitool.calls()).singleElement().asString().doesNotContain("s3cret");
    }

    @Test
    void sendsNothingIfTheStoreFails() {
        assertThat(poweredBy("exit 2", () -> true).switchOn(N1))
                .isEqualTo(new SwitchResult.NotSent("the password command ended with exit code 2"));
        assertThat(ipmitool.calls()).isEmpty();
    }

    @Test
    void sendsNothingIfAnotherEngineTookOverWhileTheStoreWasAsked() {
        poweredBy("touch asked; echo s3cret", () -> !Files.exists(folder.resolve("asked")))
                .forceOff(N1);

        assertThat(folder.resolve("asked")).exists();
        assertThat(ipmitool.calls()).isEmpty();
    }

    private Power poweredBy(String passwordCommand, BooleanSupplier mayAct) {
        SecretSource source = new SecretSource.SecretCommand(passwordCommand, folder);
        return new Power(runner(source, Map.of(), ipmitool.program(), mayAct));
    }

    private boolean isAlive(String file) {
        return process(file).filter(ProcessHandle::isAlive).isPresent();
    }

    private Optional<ProcessHandle> process(String file) {
        return ProcessHandle.of(Long.parseLong(ipmitool.lines(file).get(0)));
    }

    private CommandRunner runner(String password) {
        return runner(password, ipmitool.program());
    }

    private static CommandRunner runner(String password, Path program) {
        Map<String, String> environment = Map.of("BMC", password, "OTHER_BMC", "0ther");
        return runner(new SecretSource.SecretVariable("BMC"), environment, program, () -> true);
    }

    private static CommandRunner runner(
            SecretSource password, Map<String, String> environment, Path program, BooleanSupplier mayAct) {
        Ipmi control = new Ipmi("10.1.1.1", "adm", password, 3, IpmiPrivilege.ADMINISTRATOR, Optional.empty());
        PowerDrivers controls = new PowerDrivers(
                environment,
                (host, like, command) -> {
                    throw new AssertionError("no management host was meant");
                },
                PLENTY,
                PLENTY,
                program.toString(),
                mayAct);
        return new PoweredRunner(new ScriptedCommandRunner(), Nodes.with(control), controls);
    }
}
