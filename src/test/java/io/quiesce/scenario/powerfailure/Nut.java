package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Unpacked;
import io.quiesce.support.FreePort;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Debian's Network UPS Tools with two simulated supplies, set up from {@code docs/power-failure.md}.
 * Only paths, addresses, names and the two-minute timer are replaced.
 *
 * <p>{@code upsmon} cannot shut this machine down. It never runs as root, its {@code PATH} holds only harmless programs,
 * and its {@code SHUTDOWNCMD} and {@code POWERDOWNFLAG} name files in the temporary folder.
 */
final class Nut implements AutoCloseable {

    static final List<String> PROGRAMS =
            List.of("lib/nut/dummy-ups", "lib/nut/upsd", "lib/nut/upsmon", "sbin/upssched", "bin/upsc");

    private static final List<String> TOOLS =
            List.of("curl", "sed", "cat", "mv", "rm", "touch", "date", "sleep", "cp", "chmod", "chgrp");
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final String NOBODY = "65534";

    /** Takes the place of the account {@code nut}, which only an installed package has. */
    private static final String USER = IS_ROOT ? "nobody" : System.getProperty("user.name");

    private static final int TIMER_SECONDS = 8;

    private final Path root;
    private final int upsdPort = FreePort.find();
    private final int quiescePort;
    private final String reported;
    private final List<Process> daemons = new ArrayList<>();
    private int changes;

    Nut(Path root, int quiescePort) {
        this(root, quiescePort, LabHosts.CLUSTER);
    }

    /** @param reported the cluster or site that the script names */
    Nut(Path root, int quiescePort, String reported) {
        this.reported = reported;
        this.root = root;
        this.quiescePort = quiescePort;
    }

    /** @param olderRules lines that {@code upssched.conf} had before the manual's were added */
    void start(String olderRules) throws IOException, InterruptedException {
        copyPrograms();
        configure(olderRules);
        if (IS_ROOT) {
            assertThat(new ProcessBuilder("chown", "-hR", NOBODY + ":" + NOBODY, root.toString())
                            .start()
                            .waitFor())
                    .isZero();
        }
        shell(block("cp quiesce-power-failure").replace("chgrp nut", "chgrp --reference=."));
        Path script = root.resolve("usr/local/bin/quiesce-power-failure");
        String text = Files.readString(script);
        for (String setting : block("address=").lines().toList()) {
            text = text.replaceFirst("(?m)^" + setting.substring(0, setting.indexOf('=') + 1) + ".*", setting);
        }
        Files.writeString(
                script,
                text.replace("/etc/quiesce-ups", root + "/etc/quiesce-ups").replace("/run/", root + "/run/"));

        daemon("myups", "dummy-ups", "-D", "-u", USER, "-i", "1", "-a", "myups");
        daemon("other", "dummy-ups", "-D", "-u", USER, "-i", "1", "-a", "other");
        await().atMost(Runs.PATIENCE)
                .until(() -> Stream.of("myups", "other")
                        .allMatch(ups -> Files.exists(root.resolve("run/nut/dummy-ups-" + ups))));
        daemon("upsd", "upsd", "-D", "-u", USER);
        await().atMost(Runs.PATIENCE)
                .ignoreExceptions()
                .until(() ->
                        shell("upsc %s ups.status".formatted(name("myups"))).contains("OL"));
        daemon("upsmon", "upsmon", "-D", "-p");
        awaitLog("upsmon", "Logged into UPS " + name("other"));
    }

    private void copyPrograms() throws IOException {
        for (String folder : List.of("sbin", "lib", "etc/nut", "run/nut", "usr/local/bin")) {
            Files.createDirectories(root.resolve(folder));
        }
        // copies, because an unprivileged user may be unable to enter the project's folder
        for (String program : PROGRAMS) {
            Path file = Unpacked.program(program);
            Files.copy(file, root.resolve("sbin").resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
        }
        try (Stream<Path> libraries =
                Files.find(Unpacked.ROOT, 4, (file, any) -> file.toString().matches(".*-linux-gnu/lib[^/]*\\.so.*"))) {
            for (Path library : libraries.toList()) {
                Files.copy(library, root.resolve("lib").resolve(library.getFileName()));
            }
        }
        for (String tool : TOOLS) {
            Files.createSymbolicLink(root.resolve("sbin/" + tool), Path.of("/usr/bin", tool));
        }
        for (String logging : List.of("logger", "wall")) {
            Path file = Files.writeString(
                    root.resolve("sbin/" + logging), "#!/bin/sh\necho \"$*\" >>%s/%s.log\n".formatted(root, logging));
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        Files.copy(Path.of("docs/ups/quiesce-power-failure"), root.resolve("quiesce-power-failure"));
    }

    private void configure(String olderRules) throws IOException {
        set("myups", "OL", 3600);
        set("other", "OL", 3600);
        write("etc/quiesce-ups", block("machine "));
        String simulated = block("[myups]").replace("usbhid-ups", "dummy-ups").replace("auto", "myups.dev");
        write("etc/nut/ups.conf", simulated + "[other]\ndriver = dummy-ups\nport = other.dev\n");
        write("etc/nut/upsd.conf", "LISTEN 127.0.0.1 " + upsdPort + "\n");
        write("etc/nut/upsd.users", "[monitor]\npassword = test\nupsmon primary\n");
        write("etc/nut/upssched.conf", block("CMDSCRIPT") + olderRules);
        String fromManual = block("NOTIFYCMD");
        assertThat(fromManual).doesNotContain("SHUTDOWNCMD", "POWERDOWNFLAG", "RUN_AS_USER");
        write("etc/nut/upsmon.conf", fromManual + """
                        MONITOR %1$s 1 monitor test primary
                        MONITOR %2$s 0 monitor test primary
                        SHUTDOWNCMD "touch %3$s/shutdown-was-called"
                        POWERDOWNFLAG %3$s/killpower
                        POLLFREQ 1
                        POLLFREQALERT 1
                        """.formatted(name("myups"), name("other"), root));
    }

    /** Returns the manual's code block that begins with this text, adapted to the test's folder and ports. */
    String block(String start) throws IOException {
        List<String> blocks = Pattern.compile("(?s)```\\w*\n(.*?)```")
                .matcher(Files.readString(Path.of("docs/power-failure.md")))
                .results()
                .map(found -> found.group(1))
                .filter(text -> text.startsWith(start))
                .toList();
        assertThat(blocks).as("the blocks that begin with " + start).hasSize(1);
        return blocks.get(0)
                .replaceAll(" /(etc|run|sbin|usr)/", " " + root + "/$1/")
                .replace("https://quiesce.example.org", "http://127.0.0.1:" + quiescePort)
                .replace("quiesce.example.org login ups password …", "127.0.0.1 login powersupply password lab")
                .replaceAll("\\beast\\b", reported)
                .replace("myups@localhost", name("myups"))
                .replace("fails 120", "fails " + TIMER_SECONDS);
    }

    String name(String ups) {
        return ups + "@127.0.0.1:" + upsdPort;
    }

    /** Changes what a supply reports. */
    void set(String ups, String status, int runtimeSeconds) throws IOException {
        // the runtime comes first, because the driver derives a low battery from it when it reads the status
        Path next = write("next.dev", "battery.runtime: %d\nups.status: %s\n".formatted(runtimeSeconds, status));
        // the driver notices a change by the modification time, in whole seconds
        Files.setLastModifiedTime(next, FileTime.from(++changes, TimeUnit.SECONDS));
        Files.move(next, root.resolve("etc/nut/" + ups + ".dev"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** @param log {@code upsmon}, or {@code logger} for what the script sends to the system log */
    void awaitLog(String log, String text) {
        await().atMost(Runs.PATIENCE.multipliedBy(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(log(log)).contains(text));
    }

    String log(String log) throws IOException {
        return Files.readString(root.resolve(log + ".log"));
    }

    void clearScriptLog() throws IOException {
        Files.write(root.resolve("logger.log"), new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
    }

    boolean hasCalledShutdown() {
        return Files.exists(root.resolve("shutdown-was-called"));
    }

    /** Runs commands as the user of the daemons, and returns their output. */
    String shell(String commands) throws IOException, InterruptedException {
        Process shell = unprivileged("/bin/sh", "-ec", commands).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (shell.waitFor() != 0) {
            throw new IOException(commands + " failed: " + output);
        }
        return output;
    }

    private void daemon(String log, String program, String... arguments) throws IOException {
        ProcessBuilder daemon = unprivileged(root + "/sbin/" + program);
        daemon.command().addAll(List.of(arguments));
        daemons.add(
                0, daemon.redirectOutput(root.resolve(log + ".log").toFile()).start());
    }

    private ProcessBuilder unprivileged(String... command) {
        List<String> line = new ArrayList<>();
        if (IS_ROOT) {
            line.addAll(List.of(
                    "/usr/bin/setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups", "--no-new-privs"));
        }
        line.addAll(List.of(command));
        ProcessBuilder process =
                new ProcessBuilder(line).directory(root.toFile()).redirectErrorStream(true);
        process.environment().clear();
        process.environment()
                .putAll(Map.of(
                        "PATH", root + "/sbin",
                        "LD_LIBRARY_PATH", root + "/lib",
                        "NUT_CONFPATH", root + "/etc/nut",
                        "NUT_STATEPATH", root + "/run/nut",
                        "NUT_ALTPIDPATH", root + "/run/nut"));
        return process;
    }

    private Path write(String file, String text) throws IOException {
        return Files.writeString(root.resolve(file), text);
    }

    /** Kills {@code upsmon} first, so that it does not react to the loss of the others. */
    @Override
    public void close() {
        daemons.forEach(daemon -> daemon.destroyForcibly().onExit().join());
    }
}
