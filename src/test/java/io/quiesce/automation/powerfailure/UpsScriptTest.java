package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code docs/ups/quiesce-power-failure} against a server with scripted answers. {@code NutIT} has the real NUT. */
@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
@Tag(Part.PROGRAMS)
class UpsScriptTest {

    private static final String NAME = "quiesce-power-failure";

    @TempDir
    Path folder;

    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** The answers to the first requests. All later ones succeed. */
    private final List<Callable<Integer>> answers = new CopyOnWriteArrayList<>();

    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private HttpServer server;

    @BeforeEach
    void install() throws IOException {
        assumeThat(Path.of("/usr/bin/curl")).exists();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/power-failure", this::answer);
        server.start();
        for (String name : List.of(NAME, "onbattery", "offbattery")) {
            Files.createSymbolicLink(
                    folder.resolve(name), Path.of("docs/ups", NAME).toAbsolutePath());
        }
        program("logger", "true");
        environment.putAll(Map.of(
                "PATH",
                folder + ":/usr/bin:/bin",
                "QUIESCE_ADDRESS",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "QUIESCE_CLUSTERS",
                "east",
                "QUIESCE_LOGIN",
                Files.writeString(folder.resolve("login"), "").toString(),
                "QUIESCE_LATEST",
                folder + "/latest",
                "QUIESCE_PAUSE",
                "0"));
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--help", "-h", "online", "commbad", "lowbatt", "FAILS", "fails --dry-run", "back now"})
    void anUnknownArgumentPrintsTheUsageAndSendsNothing(String arguments) throws Exception {
        assertThat(call(NAME + " " + arguments)).startsWith("usage: ");
        assertThat(requests).isEmpty();
    }

    @Test
    void askingForHelpIsHarmlessUnderTheNamesOfApcupsd() throws Exception {
        assertThat(call("onbattery --help")).startsWith("usage: ");
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "quiesce-power-failure fails, POST east",
        "quiesce-power-failure onbattery, POST east",
        "quiesce-power-failure back, DELETE east",
        "onbattery myups 1 1, POST east",
        "onbattery back 1 1, POST east",
        "offbattery myups 1 1, DELETE east&keepsLoad=true"
    })
    void reportsTheDocumentedEvents(String line, String request) throws Exception {
        call(line);

        assertThat(requests).containsExactly(request);
    }

    @ParameterizedTest
    @CsvSource({
        "fails, OL LB RB, LOWBATT, myups, 0",
        "fails, OL, ONBATT, other, 0",
        "fails, OB, ONBATT, myups, 1",
        "fails, FSD OB LB, LOWBATT, myups, 1",
        "fails, '', ONBATT, myups, 1",
        "fails, '', LOWBATT, myups, 0",
        "fails, '', COMMBAD, myups, 0",
        "fails, '', ONBATT, other, 0",
        "back, OB, ONLINE, other, 0",
        "back, '', ONLINE, myups, 1"
    })
    void asksTheUpsBeforeItReports(String word, String status, String event, String source, int sent) throws Exception {
        program("upsc", "echo " + status);
        environment.putAll(Map.of("QUIESCE_UPS", "myups", "NOTIFYTYPE", event, "UPSNAME", source));

        call(NAME + " " + word);

        assertThat(requests).hasSize(sent);
    }

    @ParameterizedTest
    @CsvSource({
        "OL, DELETE east&keepsLoad=true",
        "OL CHRG LB, DELETE east&keepsLoad=true",
        "FSD OL, DELETE east",
        "'', DELETE east"
    })
    void promisesTheLoadOnlyIfNutShowsNoForcedShutdown(String status, String request) throws Exception {
        program("upsc", "echo " + status);
        environment.putAll(Map.of("QUIESCE_UPS", "myups", "NOTIFYTYPE", "ONLINE", "UPSNAME", "myups"));

        call(NAME + " back");

        assertThat(requests).containsExactly(request);
    }

    @Test
    void doesNotPromiseTheLoadOnceApcupsdHasBegunItsShutdown() throws Exception {
        environment.put(
                "QUIESCE_POWERFAIL",
                Files.createFile(folder.resolve("powerfail")).toString());

        call("offbattery myups 1 1");

        assertThat(requests).containsExactly("DELETE east");
    }

    @Test
    void reportsAlthoughNutAndSyslogHang() throws Exception {
        program("upsc", "exec sleep 100");
        program("logger", "exec sleep 100");
        environment.putAll(Map.of("QUIESCE_UPS", "myups", "QUIESCE_LATEST", folder + "/missing/latest"));

        call(NAME + " fails");

        assertThat(requests).containsExactly("POST east");
    }

    @Test
    void waitsUntilACalibrationTurnsIntoAFailure() throws Exception {
        program("upsc", "echo >>asked; [ $(wc -l <asked) -gt 3 ] && echo OB || echo OB CAL");
        environment.put("QUIESCE_UPS", "myups");

        call(NAME + " fails");

        assertThat(Files.readAllLines(folder.resolve("asked"))).hasSize(4);
        assertThat(requests).containsExactly("POST east");
    }

    @Test
    void repeatsOnlyForClustersThatHaveNotBegun() throws Exception {
        environment.put("QUIESCE_CLUSTERS", "cluster=east&cluster=west");
        answers.addAll(List.of(() -> 202, () -> 409, () -> 503));

        call(NAME + " fails");

        assertThat(requests).containsExactly("POST east", "POST west", "POST west", "POST west");
    }

    @Test
    void repeatsUntilThePlanOfAShutdownIsApproved() throws Exception {
        bodies.addAll(
                List.of("[{\"state\":\"started\",\"repeat\":true}]", "[{\"state\":\"running\",\"repeat\":false}]"));

        call(NAME + " fails");

        assertThat(requests).containsExactly("POST east", "POST east");
    }

    @Test
    void neverRepeatsAReportThatItCouldNotWithdraw() throws Exception {
        environment.put("QUIESCE_LATEST", folder + "/missing/latest");
        answers.add(() -> 503);

        assertThat(call("onbattery myups 1 1")).contains("sent only once");
        assertThat(requests).containsExactly("POST east");
    }

    @ParameterizedTest
    @ValueSource(ints = {202, 503})
    void theReturnOfThePowerHasTheLastWord(int lateAnswer) throws Exception {
        // the other call reaches no server, as if its request had overtaken this one
        answers.add(() -> {
            callWithoutServer("offbattery myups 1 1");
            return lateAnswer;
        });

        call("onbattery myups 1 1");

        assertThat(requests).containsExactly("POST east", "DELETE east");
    }

    @Test
    void aNewFailureFirstDeliversTheEndOfTheLastOne() throws Exception {
        callWithoutServer(NAME + " back");

        call(NAME + " fails");
        call(NAME + " fails");

        assertThat(requests).containsExactly("DELETE east", "POST east", "POST east");
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestMethod() + " "
                + exchange.getRequestURI().getQuery().replace("cluster=", ""));
        try (exchange) {
            byte[] body = (bodies.isEmpty() ? "[]" : bodies.remove(0)).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(
                    answers.isEmpty() ? 200 : answers.remove(0).call(), body.length);
            exchange.getResponseBody().write(body);
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    /** Makes a call whose first request fails, and which is killed while it waits for its next try. */
    private void callWithoutServer(String line) throws Exception {
        Files.createDirectory(folder.resolve("offline"));
        program("offline/curl", "exit 7");
        program("offline/sleep", "kill $PPID");
        call("PATH=" + folder + "/offline:$PATH " + line);
    }

    /** Returns the output once the script's background process has ended, which holds descriptor 3 until then. */
    private String call(String line) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", "{ " + line + "; } 2>&1 3>&1 | cat");
        shell.directory(folder.toFile()).environment().clear();
        shell.environment().putAll(environment);
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
