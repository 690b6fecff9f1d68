package io.quiesce.remote.power;

import static io.quiesce.remote.power.Explanations.whyRefused;
import static io.quiesce.remote.power.Explanations.whyUnknown;
import static io.quiesce.remote.power.Nodes.N1;
import static io.quiesce.remote.power.SimulatedBmc.ROOT;
import static io.quiesce.remote.power.SimulatedBmc.SESSIONS;
import static io.quiesce.remote.power.SimulatedBmc.SYSTEMS;
import static io.quiesce.remote.power.SimulatedBmc.recorded;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import io.quiesce.remote.power.PowerState.Off;
import io.quiesce.remote.power.PowerState.On;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.SwitchResult.NotSent;
import io.quiesce.remote.power.SwitchResult.SwitchAccepted;
import io.quiesce.remote.power.SwitchResult.SwitchRefused;
import io.quiesce.remote.power.SwitchResult.Unclear;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedfishSwitchTest {

    private static final String WEB01 = "e41e3fe3-08ea-4360-aeb0-511315a5bb8e";
    private static final String RESET = SYSTEMS + "/1/Actions/ComputerSystem.Reset";
    private static final Duration PLENTY = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofSeconds(2);

    private final SimulatedBmc bmc = SimulatedBmc.plain();
    private final CountDownLatch asLongAsItTakes = new CountDownLatch(1);

    @AfterEach
    void stop() {
        asLongAsItTakes.countDown();
        bmc.close();
    }

    @ParameterizedTest
    @EnumSource(RedfishLogin.class)
    void switchesOnAndOffWithTheTypesThatRedfishKnows(RedfishLogin login) {
        bmc.takesResets("1", "On", "ForceOff", "GracefulShutdown");
        Power power = new Power(runner(login));

        assertThat(power.switchOn(N1)).isEqualTo(new SwitchAccepted());
        assertThat(power.read(N1)).isEqualTo(new On());
        assertThat(power.forceOff(N1)).isEqualTo(new SwitchAccepted());
        assertThat(power.read(N1)).isEqualTo(new Off());
        assertThat(bmc.resets).containsExactly("On", "ForceOff");
        assertThat(bmc.sessions).isEmpty();
    }

    @Test
    void sendsTheActionWhereARealServiceSaysItIs() {
        String target = SYSTEMS + "/" + WEB01 + "/Actions/ComputerSystem.Reset";
        bmc.hasSystems(WEB01)
                .answers(SYSTEMS + "/" + WEB01, recorded("redfish-sushy-system-off.json"))
                .handles(target, exchange -> exchange.sendResponseHeaders(204, -1));

        assertThat(new Power(runner(redfish(bmc.url(), null, RedfishLogin.BASIC), PLENTY)).switchOn(N1))
                .isEqualTo(new SwitchAccepted());
        assertThat(bmc.asked).containsExactly("GET " + SYSTEMS, "GET " + SYSTEMS + "/" + WEB01, "POST " + target);
    }

    @Test
    void sendsATypeThatIsNotSaidToBeForbidden() {
        bmc.takesResets("1");

        assertThat(power().switchOn(N1)).isEqualTo(new SwitchAccepted());
    }

    @Test
    void sendsNoTypeThatIsNotAllowedAndNamesThoseThatAre() {
        bmc.takesResets("1", "On", "GracefulShutdown", "PushPowerButton");

        assertThat(whyRefused(power().forceOff(N1)))
                .contains("'ForceOff'", "it allows On, GracefulShutdown, PushPowerButton");
        assertThat(bmc.resets).isEmpty();
    }

    /** OpenBMC, AMI, Cray and Supermicro announce the types this way. */
    @Test
    void readsTheAllowedTypesWhereTheyAreAResourceOfTheirOwn() {
        String info = SYSTEMS + "/1/ResetActionInfo";
        bmc.takesResets("1")
                .answers(
                        SYSTEMS + "/1",
                        "{\"Actions\": {\"#ComputerSystem.Reset\": {\"target\": \"%s\", \"@Redfish.ActionInfo\": \"%s\"}}}"
                                .formatted(RESET, info))
                .answers(
                        info,
                        "{\"Parameters\": [{\"Name\": \"Other\"}, {\"Name\": \"ResetType\", \"AllowableValues\": [\"On\", \"GracefulShutdown\"]}]}");

        assertThat(power().switchOn(N1)).isEqualTo(new SwitchAccepted());
        assertThat(whyRefused(power().forceOff(N1))).contains("'ForceOff'", "it allows On, GracefulShutdown");
        assertThat(bmc.resets).containsExactly("On");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"error\": {\"@Message.ExtendedInfo\": [{\"Message\": \"The password must be changed.\"}]}} | The password must be changed.",
                "{\"@Message.ExtendedInfo\": [{\"MessageId\": \"Base.1.8.InsufficientPrivilege\"}]} | Base.1.8.InsufficientPrivilege",
                "<html><head><title>No licence</title></head><body>x</body></html> | No licence",
                "<b>s3cret</b> is wrong | **** is wrong"
            })
    void showsWhatTheControllerSaysWhenItForbidsSomething(String body, String shown) {
        bmc.answers(SYSTEMS + "/1", 403, body);

        assertThat(whyUnknown(power().read(N1))).endsWith("forbids this to 'admin' (403): " + shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.9/redfish/v1/Systems/1/Actions/ComputerSystem.Reset",
                "/redfish/v1/Systems/2/Actions/ComputerSystem.Reset",
                "/redfish/v1/Systems/1/../2/Actions/ComputerSystem.Reset",
                "/redfish/v1/Systems/10/Actions/ComputerSystem.Reset"
            })
    void switchesNoOtherSystemThanItsOwn(String target) {
        bmc.answers(SYSTEMS + "/1", "{\"Actions\": {\"#ComputerSystem.Reset\": {\"target\": \"" + target + "\"}}}");

        assertThat(whyRefused(power().forceOff(N1))).contains(target, "expected a path below " + SYSTEMS + "/1/");
        assertThat(bmc.asked).containsExactly("GET " + SYSTEMS + "/1");
    }

    @Test
    void saysThatASystemTakesNoReset() {
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": \"Off\"}");

        assertThat(whyRefused(power().switchOn(N1))).contains("offers no reset");
    }

    @Test
    void aWrongPasswordIsARefusal() {
        bmc.takesResets("1");
        Redfish wrong = withPasswordIn("WRONG", RedfishLogin.BASIC);

        assertThat(whyRefused(new Power(runner(wrong, PLENTY)).switchOn(N1)))
                .contains("refused the login of 'admin' (401)");
        assertThat(bmc.resets).isEmpty();
    }

    @Test
    void aMissingPasswordIsNotTried() {
        Redfish none = withPasswordIn("NONE", RedfishLogin.BASIC);

        assertThat(whyPowerOnIsNotSent(runner(none, PLENTY))).isEqualTo(Reason.LOGIN_REFUSED);
        assertThat(bmc.asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 404, 405, 409, 503})
    void aResetThatTheControllerRejectsIsARefusal(int status) {
        bmc.takesResets("1", exchange -> SimulatedBmc.json(exchange, status, """
                {"error": {"message": "See @Message.ExtendedInfo", "@Message.ExtendedInfo":
                 [{"MessageId": "iLO.2.14.InvalidOperationForSystemState"}]}}
                """));

        assertThat(whyRefused(power().switchOn(N1)))
                .endsWith("answered %d to %s: See @Message.ExtendedInfo iLO.2.14.InvalidOperationForSystemState"
                        .formatted(status, RESET));
        assertThat(bmc.resets).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 502, 504, 303})
    void afterAnErrorOfTheControllerNobodyKnowsWhatItDid(int status) {
        bmc.takesResets("1", exchange -> exchange.sendResponseHeaders(status, -1));

        assertThat(power().forceOff(N1))
                .isInstanceOfSatisfying(
                        Unclear.class,
                        it -> assertThat(it.why()).endsWith("answered %d to %s".formatted(status, RESET)));
        assertThat(bmc.resets).hasSize(1);
    }

    @Test
    void followsNoRedirectOfAnAction() {
        bmc.takesResets("1", exchange -> {
                    exchange.getResponseHeaders().set("Location", RESET + "/");
                    exchange.sendResponseHeaders(308, -1);
                })
                .handles(RESET + "/", exchange -> exchange.sendResponseHeaders(204, -1));

        assertThat(power().switchOn(N1)).isInstanceOf(SwitchRefused.class);
        assertThat(bmc.asked).containsExactly("GET " + SYSTEMS + "/1", "POST " + RESET);
    }

    @Test
    void anActionWhoseConnectionIsCutIsUnclearAndNotRepeated() {
        bmc.takesResets("1", HttpExchange::close);

        assertThat(runner(RedfishLogin.BASIC).run(N1, on())).isInstanceOf(ConnectionLost.class);
        assertThat(bmc.resets).containsExactly("On");
    }

    @Test
    void anActionThatIsNotAnsweredInTimeIsUnclearAndNotRepeated() {
        bmc.takesResets("1", this::hang);

        CommandResult result = runner(RedfishLogin.BASIC).run(N1, Command.power("a", "power on", SHORT));

        assertThat(result)
                .isInstanceOfSatisfying(
                        TimedOut.class, it -> assertThat(it.err().text()).contains("did not answer within"));
        assertThat(Power.switched(result)).isInstanceOf(Unclear.class);
        assertThat(bmc.resets).containsExactly("On");
    }

    @Test
    void waitsForAnActionLongerThanForAQuestion() {
        bmc.takesResets("1", exchange -> {
            hang(SHORT.multipliedBy(2));
            exchange.sendResponseHeaders(204, -1);
        });

        CommandRunner runner = runner(redfish(bmc.url(), "1", RedfishLogin.BASIC), SHORT);

        assertThat(runner.run(N1, on())).isEqualTo(PowerWord.ACCEPTED.answer());
    }

    @Test
    void aControllerThatDoesNotAnswerTheQuestionBeforeIsSentNoAction() {
        bmc.takesResets("1").handles(SYSTEMS + "/1", this::hang);

        assertThat(whyPowerOnIsNotSent(runner(redfish(bmc.url(), "1", RedfishLogin.BASIC), SHORT)))
                .isEqualTo(Reason.UNREACHABLE);

        bmc.handles(SYSTEMS + "/1", HttpExchange::close);
        assertThat(whyPowerOnIsNotSent(runner(RedfishLogin.BASIC))).isEqualTo(Reason.BROKEN);
        assertThat(bmc.resets).isEmpty();
    }

    @Test
    void saysThatNoControllerIsThere() throws IOException {
        URI closed;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = URI.create("http://127.0.0.1:" + free.getLocalPort());
        }

        assertThat(whyPowerOnIsNotSent(runner(redfish(closed, "1", RedfishLogin.BASIC), PLENTY)))
                .isEqualTo(Reason.REFUSED);
        assertThat(whyPowerOnIsNotSent(runner(redfish(PowerDriversTest.UNRESOLVABLE, "1", RedfishLogin.BASIC), PLENTY)))
                .isEqualTo(Reason.UNREACHABLE);
    }

    @Test
    void anInterruptEndsTheWaitForAnAction() throws InterruptedException {
        bmc.takesResets("1", this::hang);
        AtomicReference<CommandResult> result = new AtomicReference<>();
        AtomicReference<Boolean> flag = new AtomicReference<>();
        Thread caller = new Thread(() -> {
            result.set(runner(RedfishLogin.SESSION).run(N1, on()));
            flag.set(Thread.currentThread().isInterrupted());
        });
        caller.start();
        await().atMost(20, SECONDS).until(() -> !bmc.resets.isEmpty());

        caller.interrupt();
        caller.join(20_000);

        assertThat(result.get())
                .isInstanceOfSatisfying(
                        TimedOut.class, it -> assertThat(it.err().text()).contains("cancelled"));
        assertThat(flag.get()).isTrue();
        assertThat(bmc.sessions).as("the session is closed all the same").isEmpty();
    }

    /** A BMC allows only a few sessions at a time. */
    @Nested
    class Sessions {

        private Power inSession() {
            return new Power(runner(RedfishLogin.SESSION));
        }

        @Test
        void areOpenedOnceUsedAndClosed() {
            bmc.hasSystems("1").takesResets("1");

            SwitchResult switchResult =
                    new Power(runner(redfish(bmc.url(), null, RedfishLogin.SESSION), PLENTY)).switchOn(N1);

            assertThat(switchResult).isEqualTo(new SwitchAccepted());
            assertThat(bmc.asked)
                    .containsExactly(
                            "GET " + ROOT,
                            "POST " + SESSIONS,
                            "GET " + SYSTEMS,
                            "GET " + SYSTEMS + "/1",
                            "POST " + RESET,
                            "DELETE " + SESSIONS + "/1");
            assertThat(bmc.authorizations).isEmpty();
        }

        /** iDRAC 7 and 8 have their sessions at this path. */
        @Test
        void areOpenedWhereTheServiceSaysTheyAre() {
            String elsewhere = ROOT + "Sessions";
            bmc.hasSessionsAt(elsewhere).takesResets("1");

            assertThat(inSession().switchOn(N1)).isEqualTo(new SwitchAccepted());
            assertThat(bmc.asked).contains("POST " + elsewhere, "DELETE " + elsewhere + "/1");
        }

        @ParameterizedTest
        @ValueSource(
                strings = {"http://127.0.0.9/redfish/v1/Sessions", "/elsewhere/Sessions", "/redfish/v1/../Sessions", ""
                })
        void areOpenedAtTheUsualPlaceIfTheServiceNamesOneThatIsNotItsOwn(String place) {
            bmc.hasSessionsAt(place).takesResets("1");

            assertThat(inSession().switchOn(N1)).isNotEqualTo(new SwitchAccepted());
            assertThat(bmc.asked).containsExactly("GET " + ROOT, "POST " + SESSIONS);
        }

        @Test
        void areClosedWhateverHappens() {
            for (HttpHandler trouble : List.<HttpHandler>of(
                    HttpExchange::close,
                    exchange -> exchange.sendResponseHeaders(409, -1),
                    exchange -> exchange.sendResponseHeaders(500, -1))) {
                bmc.takesResets("1", trouble);

                assertThat(inSession().switchOn(N1)).isNotEqualTo(new SwitchAccepted());
                assertThat(bmc.sessions).isEmpty();
            }
            bmc.answers(SYSTEMS + "/1", "{}");

            assertThat(inSession().read(N1)).isInstanceOf(PowerUnknown.class);
            assertThat(bmc.sessions).isEmpty();
        }

        @Test
        void areClosedWhereTheBodySaysIfTheHeaderDoesNot() {
            bmc.takesResets("1").handles(SESSIONS, exchange -> {
                bmc.sessions.put(SESSIONS + "/a%20b", "t0ken");
                exchange.getResponseHeaders().set("X-Auth-Token", "t0ken");
                SimulatedBmc.json(exchange, 201, "{\"@odata.id\": \"" + SESSIONS + "/a%20b\"}");
            });

            assertThat(inSession().switchOn(N1)).isEqualTo(new SwitchAccepted());
            assertThat(bmc.sessions).isEmpty();
        }

        @Test
        void sendTheirTokenNowhereElse() {
            try (SimulatedBmc other = SimulatedBmc.plain()) {
                bmc.takesResets("1").handles(SESSIONS, exchange -> {
                    bmc.sessions.put(SESSIONS + "/1", "t0ken");
                    exchange.getResponseHeaders().set("X-Auth-Token", "t0ken");
                    exchange.getResponseHeaders().set("Location", other.url() + SESSIONS + "/1");
                    exchange.sendResponseHeaders(201, -1);
                });

                assertThat(inSession().switchOn(N1)).isEqualTo(new SwitchAccepted());
                assertThat(other.asked).isEmpty();
                assertThat(bmc.asked).noneMatch(it -> it.startsWith("DELETE"));
            }
        }

        @Test
        void areNotWaitedForWhenTheControllerIsSlowToCloseThem() {
            bmc.takesResets("1").handles(SESSIONS + "/1", RedfishSwitchTest.this::hang);

            assertThat(inSession().switchOn(N1)).isEqualTo(new SwitchAccepted());
            assertThat(bmc.asked).endsWith("DELETE " + SESSIONS + "/1");
        }

        @Test
        void areRefusedForAWrongPassword() {
            Redfish wrong = withPasswordIn("WRONG", RedfishLogin.SESSION);

            assertThat(whyRefused(new Power(runner(wrong, PLENTY)).switchOn(N1)))
                    .contains("refused the login of 'admin' (401)");
            assertThat(bmc.asked).containsExactly("GET " + ROOT, "POST " + SESSIONS);
        }

        @Test
        void areNotUsedWithoutAToken() {
            bmc.handles(SESSIONS, exchange -> exchange.sendResponseHeaders(201, -1));
            assertThat(whyUnknown(inSession().read(N1))).contains("gave no token");
        }

        @Test
        void thatAreRefusedShowWhatTheControllerSaid() {
            bmc.answers(SESSIONS, 503, "{\"error\": {\"message\": \"all seats are taken\"}}");
            assertThat(whyUnknown(inSession().read(N1))).contains("opened no session", "503", "all seats are taken");
        }

        @Test
        void areOpenedWhereTheControllerWantsItsSlash() {
            bmc.takesResets("1").redirects(SESSIONS, SESSIONS + "/");
            bmc.handles(SESSIONS + "/", exchange -> {
                bmc.sessions.put(SESSIONS + "/7", "t0ken");
                exchange.getResponseHeaders().set("X-Auth-Token", "t0ken");
                exchange.getResponseHeaders().set("Location", SESSIONS + "/7");
                exchange.sendResponseHeaders(201, -1);
            });

            assertThat(inSession().switchOn(N1)).isEqualTo(new SwitchAccepted());
            assertThat(bmc.sessions).isEmpty();
        }

        @Test
        void thatAreNotOpenedInTimeMeanThatNothingWasSent() {
            bmc.takesResets("1").handles(SESSIONS, RedfishSwitchTest.this::hang);

            CommandResult result =
                    runner(redfish(bmc.url(), "1", RedfishLogin.SESSION), SHORT).run(N1, on());

            assertThat(Power.switched(result)).isInstanceOf(NotSent.class);
            assertThat(bmc.asked).containsExactly("GET " + ROOT, "POST " + SESSIONS);
        }
    }

    private void hang(HttpExchange exchange) {
        hang(PLENTY.multipliedBy(3));
    }

    /** Blocks until the test is over, or at most this long. */
    private void hang(Duration atMost) {
        try {
            asLongAsItTakes.await(atMost.toMillis(), MILLISECONDS);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void anEngineThatMayHaveBeenOvertakenSwitchesNothing() {
        bmc.takesResets("1", "On", "ForceOff");
        CommandRunner overtaken = new PoweredRunner(
                new ScriptedCommandRunner(),
                Nodes.with(redfish(bmc.url(), "1", RedfishLogin.BASIC)),
                new PowerDrivers(Map.of("BMC", "s3cret"), (host, like, command) -> null, () -> false));

        assertThat(new Power(overtaken).switchOn(N1)).isInstanceOf(NotSent.class);
        assertThat(new Power(overtaken).forceOff(N1)).isInstanceOf(NotSent.class);

        assertThat(bmc.resets).isEmpty();
    }

    private static Command on() {
        return Command.power("power-on", "power on", PLENTY);
    }

    private Power power() {
        return new Power(runner(RedfishLogin.BASIC));
    }

    private CommandRunner runner(RedfishLogin login) {
        return runner(redfish(bmc.url(), "1", login), PLENTY);
    }

    private static Redfish redfish(URI url, String system, RedfishLogin login) {
        return new Redfish(
                url,
                "admin",
                new SecretSource.SecretVariable("BMC"),
                Optional.ofNullable(system),
                Optional.empty(),
                login);
    }

    /** @param question the timeout of one request */
    private static CommandRunner runner(Redfish control, Duration question) {
        return new PoweredRunner(
                new ScriptedCommandRunner(),
                Nodes.with(control),
                Nodes.controls(Map.of("BMC", "s3cret", "WRONG", "wr0ng"), question, question));
    }

    private Redfish withPasswordIn(String variable, RedfishLogin login) {
        SecretSource password = new SecretSource.SecretVariable(variable);
        return new Redfish(bmc.url(), "admin", password, Optional.of("1"), Optional.empty(), login);
    }

    private static Reason whyPowerOnIsNotSent(CommandRunner runner) {
        CommandResult result = runner.run(N1, on());
        assertThat(result).isInstanceOf(NotStarted.class);
        return ((NotStarted) result).reason();
    }
}
