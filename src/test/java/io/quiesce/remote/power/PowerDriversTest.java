package io.quiesce.remote.power;

import static io.quiesce.remote.power.Explanations.whyUnknown;
import static io.quiesce.remote.power.SimulatedBmc.SYSTEMS;
import static io.quiesce.remote.power.SimulatedBmc.recorded;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import io.quiesce.remote.power.PowerState.Changing;
import io.quiesce.remote.power.PowerState.Off;
import io.quiesce.remote.power.PowerState.On;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.PowerState.Towards;
import io.quiesce.remote.secrets.SecretFetcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PowerDriversTest {

    /** A DNS label has at most 63 characters, so the resolver fails without sending a query. */
    static final URI UNRESOLVABLE = URI.create("http://" + "x".repeat(64) + ".invalid");

    private static final String WEB01 = "e41e3fe3-08ea-4360-aeb0-511315a5bb8e";
    private static final Duration PLENTY = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofSeconds(2);

    @TempDir
    Path folder;

    private final SimulatedBmc bmc = SimulatedBmc.plain();

    @AfterEach
    void stop() {
        bmc.close();
    }

    @Test
    void readsThatARealServiceSaysOff() {
        bmc.answers(SYSTEMS + "/" + WEB01, recorded("redfish-sushy-system-off.json"));

        assertThat(read(WEB01)).isEqualTo(new Off());
        assertThat(bmc.asked).containsExactly("GET " + SYSTEMS + "/" + WEB01);
    }

    @Test
    void findsTheOnlySystemByItself() {
        bmc.hasSystems(WEB01).answers(SYSTEMS + "/" + WEB01, recorded("redfish-sushy-system-off.json"));

        assertThat(read(null)).isEqualTo(new Off());
    }

    @Test
    void readsWhichMachineASystemIs() {
        bmc.answers(SYSTEMS + "/" + WEB01, recorded("redfish-sushy-system-off.json"));
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": \"On\"}");

        assertThat(uuid(WEB01)).isPresent().isEqualTo(SystemUuid.findIn(WEB01));
        assertThat(uuid("1")).isEmpty();
        assertThat(uuid("2")).isEmpty();
    }

    @Test
    void readsEveryStateThatIsKnown() {
        assertThat(saying("\"On\"")).isEqualTo(new On());
        assertThat(saying("\"PoweringOn\"")).isEqualTo(new Changing(Towards.ON));
        assertThat(saying("\"PoweringOff\"")).isEqualTo(new Changing(Towards.OFF));
    }

    @ParameterizedTest
    @CsvSource({"'\"Paused\"', 'Paused'", "'\"off\"', 'off'", "'0', '0'", "'\"\"', ''''''"})
    void showsAStateThatItDoesNotKnowAndTakesItForNone(String value, String shown) {
        assertThat(whyUnknown(saying(value))).contains("power state is '", shown.replace("'", ""), "expected On, Off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"PowerState\": null}"})
    void aSystemThatDoesNotSayIsNotOff(String json) {
        bmc.answers(SYSTEMS + "/1", json);

        assertThat(whyUnknown(read("1"))).contains("does not report the power state");
    }

    @Test
    void namesTheSystemsWhereSeveralMayBeMeant() {
        bmc.hasSystems("left", "right").answers(SYSTEMS + "/left", "{\"PowerState\": \"Off\"}");

        assertThat(whyUnknown(read(null))).contains("several systems (left, right)", "inventory must say which");
        assertThat(read("left")).isEqualTo(new Off());
    }

    @Test
    void takesNoSystemFromTheFirstPageOfMany() {
        bmc.answers(SYSTEMS, """
                {"Members": [{"@odata.id": "/redfish/v1/Systems/1"}], "Members@odata.nextLink": "/redfish/v1/Systems?$skip=1"}
                """);

        assertThat(whyUnknown(read(null))).contains("several systems (1, …)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"Members\": []}", "{\"Members\": 1}"})
    void takesAControllerWithoutASystemForUnknown(String json) {
        bmc.answers(SYSTEMS, json);

        assertThat(whyUnknown(read(null))).contains("names no system");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.9/redfish/v1/Systems/1",
                "@127.0.0.9/redfish/v1/Systems/1",
                "/redfish/v1/Systems/../Chassis/1",
                ""
            })
    void followsAMemberOnlyToASystemOfTheSameController(String member) {
        bmc.answers(SYSTEMS, "{\"Members\": [{\"@odata.id\": \"" + member + "\"}]}");

        assertThat(whyUnknown(read(null))).contains("expected a path below " + SYSTEMS);
        assertThat(bmc.asked).containsExactly("GET " + SYSTEMS);
    }

    @Test
    void saysWhichSystemIsNotThere() {
        assertThat(whyUnknown(read("nope")))
                .contains("the BMC at " + bmc.url(), "404", "Systems/nope", "no domain with matching");
    }

    @Test
    void asksForASystemWithAnOddId() {
        bmc.answers(SYSTEMS + "/a%20b%2Fc", "{\"PowerState\": \"On\"}");

        assertThat(read("a b/c")).isEqualTo(new On());
    }

    @Test
    void saysThatTheLoginIsRefusedWithoutThePassword() throws IOException {
        bmc.hasSystems("1");
        Files.writeString(folder.resolve("pw"), "wr0ng\n");

        PowerState state = reading(redfish(null)).get();

        assertThat(whyUnknown(state))
                .contains("refused the login of 'admin' (401)")
                .doesNotContain("wr0ng");
        assertThat(state).isEqualTo(new PowerUnknown(whyUnknown(state), true));
    }

    @Test
    void readsThePasswordAnewEachTime() throws IOException {
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": \"On\"}");
        Supplier<PowerState> reading = reading(redfish("1"));

        assertThat(whyUnknown(reading.get())).contains("the password file " + folder.resolve("pw") + " is not there");
        Files.writeString(folder.resolve("pw"), "\n");
        assertThat(whyUnknown(reading.get())).contains("is empty");
        Files.writeString(folder.resolve("pw"), "s3cret\nanother line\n");
        assertThat(reading.get()).isEqualTo(new On());
    }

    @Test
    void readsThePasswordFromTheEnvironment() {
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": \"On\"}");
        Redfish control = new Redfish(
                bmc.url(),
                "admin",
                new SecretSource.SecretVariable("BMC"),
                Optional.of("1"),
                Optional.empty(),
                RedfishLogin.BASIC);

        assertThat(reading(control, Map.of("BMC", "s3cret"), PLENTY).get()).isEqualTo(new On());
        assertThat(whyUnknown(reading(control, Map.of(), PLENTY).get())).contains("the variable BMC", "is not set");
    }

    @Test
    void takesThePasswordFromACommandAndReusesIt() throws IOException {
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": \"On\"}");
        Redfish control = new Redfish(
                bmc.url(),
                "admin",
                new SecretSource.SecretCommand("cat pw", folder),
                Optional.of("1"),
                Optional.empty(),
                RedfishLogin.BASIC);

        assertThat(whyUnknown(reading(control).get())).contains("the password command ended with exit code 1");
        assertThat(bmc.asked).isEmpty();

        Files.writeString(folder.resolve("pw"), "s3cret\nlogin: admin\n");
        Supplier<PowerState> reading = reading(control);
        assertThat(reading.get()).isEqualTo(new On());
        Files.delete(folder.resolve("pw"));
        assertThat(reading.get()).isEqualTo(new On());
    }

    @Test
    void followsARedirectThatAddsATrailingSlash() {
        bmc.redirects(SYSTEMS + "/1", SYSTEMS + "/1/").answers(SYSTEMS + "/1/", "{\"PowerState\": \"On\"}");

        assertThat(read("1")).isEqualTo(new On());
    }

    @Test
    void followsNoRedirectToAnotherServer() {
        try (SimulatedBmc other = SimulatedBmc.plain()) {
            bmc.redirects(SYSTEMS + "/1", other.url() + SYSTEMS + "/1");

            assertThat(whyUnknown(read("1")))
                    .contains("answered 308", other.url().toString(), "no password is sent");
            assertThat(other.asked).isEmpty();
        }
    }

    @Test
    void followsOnlyOneRedirect() {
        bmc.redirects(SYSTEMS + "/1", SYSTEMS + "/1");

        assertThat(whyUnknown(read("1"))).contains("answered 308");
        assertThat(bmc.asked).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>\n<b>busy</b>", "", "[]", "\"Off\"", "{\"PowerState\": \"Off\""})
    void quotesABodyThatIsNotARedfishResource(String body) {
        bmc.answers(SYSTEMS + "/1", body);

        assertThat(whyUnknown(read("1"))).contains("something other than a Redfish resource", body.replace("\n", " "));
    }

    @Test
    void saysThatTheControllerIsInTrouble() {
        bmc.answers(SYSTEMS + "/1", 503, "busy");

        assertThat(whyUnknown(read("1"))).endsWith("answered 503 to " + SYSTEMS + "/1: busy");
    }

    @Test
    void readsNoEndlessAnswer() {
        bmc.handles(SYSTEMS + "/1", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            byte[] much = new byte[1 << 16];
            for (int i = 0; i < 1000; i++) {
                exchange.getResponseBody().write(much);
            }
        });

        assertThat(whyUnknown(read("1"))).contains("exceeds capacity: 1048576");
    }

    @Test
    void waitsNotForEverForAServerThatSaysNothing() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Redfish control = redfish("1", URI.create("http://127.0.0.1:" + silent.getLocalPort()));
            Files.writeString(folder.resolve("pw"), "s3cret");

            assertThat(whyUnknown(reading(control, Map.of(), SHORT).get())).endsWith("did not answer within 2 s");
        }
    }

    @Test
    void waitsNotForEverForTheRestOfAnAnswer() throws IOException {
        CountDownLatch asLongAsItTakes = new CountDownLatch(1);
        bmc.handles(SYSTEMS + "/1", exchange -> {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
            try {
                asLongAsItTakes.await();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
        Files.writeString(folder.resolve("pw"), "s3cret");

        assertThat(whyUnknown(reading(redfish("1"), Map.of(), SHORT).get())).endsWith("did not answer within 2 s");
        asLongAsItTakes.countDown();
    }

    @Test
    void saysThatNothingListens() throws IOException {
        URI closed;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = URI.create("http://127.0.0.1:" + free.getLocalPort());
        }
        Files.writeString(folder.resolve("pw"), "s3cret");

        assertThat(whyUnknown(reading(redfish("1", closed)).get())).contains("refuses connections", closed.toString());
    }

    @Test
    void saysThatTheNameIsNotKnown() throws IOException {
        Files.writeString(folder.resolve("pw"), "s3cret");

        assertThat(whyUnknown(reading(redfish("1", UNRESOLVABLE)).get()))
                .contains("name of the BMC at " + UNRESOLVABLE + " does not resolve");
    }

    @Test
    void keepsTheInterruptOfItsCaller() throws IOException {
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": \"Off\"}");
        Files.writeString(folder.resolve("pw"), "s3cret");

        Thread.currentThread().interrupt();
        PowerState state = reading(redfish("1")).get();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(whyUnknown(state)).contains("cancelled");
    }

    @Test
    void aSecretPrintsAsStars() throws Exception {
        Secret secret = Secret.read(new SecretSource.SecretVariable("BMC"), new SecretFetcher(Map.of("BMC", "s3cret")));

        assertThat(secret).hasToString("****");
    }

    private PowerState saying(String value) {
        bmc.answers(SYSTEMS + "/1", "{\"PowerState\": " + value + "}");
        return read("1");
    }

    private PowerState read(String system) {
        writePassword();
        return reading(redfish(system)).get();
    }

    private Optional<SystemUuid> uuid(String system) {
        writePassword();
        PowerDrivers controls = Nodes.controls(Map.of(), PLENTY, PLENTY);
        return new Power(new PoweredRunner(new ScriptedCommandRunner(), Nodes.with(redfish(system)), controls))
                .uuid(Nodes.N1);
    }

    private void writePassword() {
        try {
            Files.writeString(folder.resolve("pw"), "s3cret\n");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private Redfish redfish(String system) {
        return redfish(system, bmc.url());
    }

    private Redfish redfish(String system, URI url) {
        return new Redfish(
                url,
                "admin",
                new SecretSource.SecretFile(folder.resolve("pw")),
                Optional.ofNullable(system),
                Optional.empty(),
                RedfishLogin.BASIC);
    }

    private static Supplier<PowerState> reading(Redfish control) {
        return reading(control, Map.of(), PLENTY);
    }

    private static Supplier<PowerState> reading(Redfish control, Map<String, String> environment, Duration limit) {
        return Nodes.reading(Nodes.controls(environment, PLENTY, limit), control);
    }
}
