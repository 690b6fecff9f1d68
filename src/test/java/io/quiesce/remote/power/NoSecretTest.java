package io.quiesce.remote.power;

import static io.quiesce.remote.power.Nodes.N1;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Bmc.Ipmi;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.Bmc.WakeOnLan;
import io.quiesce.inventory.IpmiPrivilege;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** No request to a BMC, and no failure of one, exposes a password or a token. */
class NoSecretTest {

    private static final Duration PLENTY = Duration.ofSeconds(20);
    private static final String BASIC =
            Base64.getEncoder().encodeToString("admin:s3cret".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path folder;

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final List<Command> remote = new CopyOnWriteArrayList<>();
    private final SimulatedBmc bmc = SimulatedBmc.plain();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level level = root.getLevel();
    private final AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            seen.add(event.getFormattedMessage() + " " + event.getThrowableProxy());
        }
    };
    private Supplier<CommandResult> onTheManagementHost = () -> said("Chassis Power is on");

    @BeforeEach
    void readEverythingThatIsLogged() throws IOException {
        Files.writeString(folder.resolve("pw"), "s3cret\n");
        log.start();
        root.addAppender(log);
        root.setLevel(Level.ALL);
    }

    @AfterEach
    void stop() {
        root.setLevel(level);
        root.detachAppender(log);
        bmc.close();
    }

    @Test
    void overRedfish() {
        for (RedfishLogin login : RedfishLogin.values()) {
            Redfish control = new Redfish(bmc.url(), "admin", password(), Optional.of("1"), Optional.empty(), login);

            bmc.takesResets("1", "On", "ForceOff");
            askEverything(control);
            bmc.takesResets("1", exchange -> {
                String heard = exchange.getRequestHeaders().entrySet() + " s3cret";
                SimulatedBmc.json(exchange, 400, "{\"error\": {\"message\": \"" + heard.replace("\"", "") + "\"}}");
            });
            askEverything(control);
            bmc.handles(SimulatedBmc.SYSTEMS + "/1", exchange -> {
                String heard = "no resource: " + exchange.getRequestHeaders().entrySet() + " s3cret";
                SimulatedBmc.json(exchange, 200, heard);
            });
            askEverything(control);
            bmc.answers(SimulatedBmc.SYSTEMS + "/1", "{\"PowerState\": \"s3cret\"}");
            askEverything(control);
            bmc.redirects(SimulatedBmc.SYSTEMS + "/1", "http://s3cret@127.0.0.9/");
            askEverything(control);
        }

        assertThat(seen).anyMatch(text -> text.contains("answered 400"));
        assertThat(bmc.resets).contains("On", "ForceOff");
        nothingSecretWasSeen("s3cret", BASIC, "t0ken");
    }

    @Test
    void overIpmiOnThisHost() {
        SimulatedIpmitool ipmitool = new SimulatedIpmitool(folder);
        Ipmi control = new Ipmi("10.1.1.1", "admin", password(), 3, IpmiPrivilege.ADMINISTRATOR, Optional.empty());

        askEverything(control);
        ipmitool.before("env; env >&2");
        askEverything(control);
        ipmitool.before("env; env >&2; exit 1");
        askEverything(control);

        assertThat(ipmitool.environment()).contains("IPMI_PASSWORD=s3cret");
        assertThat(ipmitool.calls()).hasSize(3 * PowerRequest.values().length);
        seen.addAll(ipmitool.calls());
        nothingSecretWasSeen("s3cret");
    }

    @Test
    void overIpmiOnAManagementHost() {
        Ipmi control = new Ipmi(
                "10.1.1.1",
                "admin",
                password(),
                3,
                IpmiPrivilege.ADMINISTRATOR,
                Optional.of(new JumpHost("ops", "mgmt", 22)));

        askEverything(control);
        onTheManagementHost = () -> said("IPMI_PASSWORD=s3cret");
        askEverything(control);
        onTheManagementHost = () -> new Exited(1, Output.EMPTY, Output.of("sh: s3cret: bad"));
        askEverything(control);
        onTheManagementHost =
                () -> new ConnectionLost("the connection was lost", Output.of("s3cret"), Output.of("s3cret"));
        askEverything(control);
        onTheManagementHost = () -> new CommandResult.TimedOut(PLENTY, Output.of("s3cret"), Output.of("s3cret"), 1);
        askEverything(control);
        onTheManagementHost = () -> new CommandResult.NotStarted(Reason.UNREACHABLE, "mgmt cannot be reached");
        askEverything(control);

        assertThat(remote).hasSize(6 * PowerRequest.values().length).allSatisfy(command -> {
            assertThat(command.input()).isEqualTo("s3cret");
            assertThat(command.line())
                    .startsWith("unset IPMITOOL_PASSWORD; IPMI_PASSWORD=$(cat) ipmitool -I lanplus -H 10.1.1.1 ");
        });
        remote.forEach(command -> seen.addAll(List.of(command.line(), command.id(), command.toString())));
        nothingSecretWasSeen("s3cret");
    }

    @Test
    void ofTheOtherControlsWhichHaveNone() {
        askEverything(new WakeOnLan("52:54:00:12:34:5a", "127.0.0.1", 9));
        askEverything(new Bmc.PowerButton());

        nothingSecretWasSeen("s3cret");
    }

    @Test
    void ofAPasswordThatJavaItselfWouldPrint() throws IOException {
        Files.writeString(folder.resolve("pw"), "s3cret\0s3cret\n");

        askEverything(new Ipmi("10.1.1.1", "admin", password(), 3, IpmiPrivilege.ADMINISTRATOR, Optional.empty()));

        assertThat(seen).anyMatch(text -> text.contains("has a zero byte"));
        nothingSecretWasSeen("s3cret");
    }

    private void askEverything(Bmc control) {
        PowerDrivers controls = new PowerDrivers(
                Map.of(),
                (host, like, command) -> {
                    remote.add(command);
                    return onTheManagementHost.get();
                },
                PLENTY,
                PLENTY,
                folder.resolve("ipmitool").toString(),
                () -> true);
        PoweredRunner runner = new PoweredRunner(new ScriptedCommandRunner(), Nodes.with(control), controls);
        for (PowerRequest request : PowerRequest.values()) {
            Command command = Command.power(request.id(), request.line(), PLENTY);
            CommandResult result = runner.run(N1, command);
            seen.addAll(List.of(
                    command.toString(),
                    command.input(),
                    control.toString(),
                    result.toString(),
                    Power.state(result).toString(),
                    Power.switched(result).toString()));
        }
    }

    private void nothingSecretWasSeen(String... secrets) {
        assertThat(seen).isNotEmpty();
        List<String> texts = new ArrayList<>(seen);
        for (String secret : secrets) {
            assertThat(texts).noneMatch(text -> text.contains(secret));
        }
    }

    private SecretSource password() {
        return new SecretSource.SecretFile(folder.resolve("pw"));
    }

    private static CommandResult said(String text) {
        return new Exited(0, Output.of(text + "\n"), Output.EMPTY);
    }
}
