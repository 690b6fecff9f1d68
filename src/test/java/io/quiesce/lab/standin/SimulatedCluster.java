package io.quiesce.lab.standin;

import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.lab.LabPython;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A cluster that the stand-ins simulate, seeded into a directory; its nodes' commands run as the lab runs them, without
 * SSH.
 */
final class SimulatedCluster {

    static final String APPENDED = "PATH=\"$PATH:/usr/sbin:/sbin:/usr/local/sbin\"; export PATH; ";

    /** Slow enough that delays of a busy machine do not matter, yet a wait for a reconfiguration ends soon. */
    private static final double SLOW = 10;

    private static final Path PYTHON = LabPython.find();

    private final Path directory;
    private final double pace;

    private SimulatedCluster(Path directory, double pace) {
        this.directory = directory;
        this.pace = pace;
    }

    /** The lab's own cluster, twenty times as fast. */
    static SimulatedCluster ovsLab(Path directory) {
        return seeded(directory, resource("/lab/clusters/ovs-lab.json"), 0.05);
    }

    /** The lab's cluster of the later era, on systemd throughout, twenty times as fast. */
    static SimulatedCluster ovsLabSystemd(Path directory) {
        return seeded(directory, resource("/lab/clusters/ovs-lab-systemd.json"), 0.05);
    }

    /** The lab's cluster of VxVM under VCS, whose time goes by with {@link #letPass}. */
    static SimulatedCluster vxLab(Path directory) {
        return seeded(directory, resource("/lab/clusters/vx-lab.json"), SLOW);
    }

    /** The lab's cluster of VxVM without VCS, whose time goes by with {@link #letPass}. */
    static SimulatedCluster vxLabBare(Path directory) {
        return seeded(directory, resource("/lab/clusters/vx-lab-bare.json"), SLOW);
    }

    /** The lab's VCS cluster with failover mounts and slow starts, whose time goes by with {@link #letPass}. */
    static SimulatedCluster vxLabFailover(Path directory) {
        return seeded(directory, resource("/lab/clusters/vx-lab-failover.json"), SLOW);
    }

    /** A VCS cluster with resources of many kinds, whose time goes by with {@link #letPass}. */
    static SimulatedCluster vcsResources(Path directory) {
        return seeded(directory, resource("/lab/vcs-resources.json"), SLOW);
    }

    /** The lab's cluster of Ceph, twenty times as fast. */
    static SimulatedCluster cephLab(Path directory) {
        return seeded(directory, resource("/lab/clusters/ceph-lab.json"), 0.05);
    }

    /** The lab's plain hosts with PostgreSQL, twenty times as fast. */
    static SimulatedCluster hostsLab(Path directory) {
        return seeded(directory, resource("/lab/clusters/hosts-lab.json"), 0.05);
    }

    /** Returns the same cluster with another pace for later commands. */
    SimulatedCluster atPace(double other) {
        return new SimulatedCluster(directory, other);
    }

    /** Hosts like those on which the reference outputs were recorded. */
    static SimulatedCluster recordedHosts(Path directory) {
        return seeded(directory, resource("/lab/recorded-hosts.json"), 0.05);
    }

    private static SimulatedCluster seeded(Path directory, Path definition, double pace) {
        SimulatedCluster cluster = new SimulatedCluster(directory.toAbsolutePath(), pace);
        cluster.seed(definition);
        return cluster;
    }

    void seed(Path definition) {
        runToSuccess(python("/lab/seed.py", directory.toString(), definition.toString()));
    }

    private void runToSuccess(List<String> command) {
        Answer answer = run(directory, command, null, "");
        if (answer.code() != 0) {
            throw new IllegalStateException(answer.err());
        }
    }

    void settle() {
        run(directory, python("/lab/settle.py", directory.toString()), null, "");
    }

    /** Returns the command with which the lab runs one of its programs. All clusters share the bytecode cache. */
    private static List<String> python(String program, String... arguments) {
        Path compiled = Path.of("target/pycache").toAbsolutePath();
        return Stream.concat(
                        Stream.of(
                                PYTHON.toString(),
                                "-SEs",
                                "-X",
                                "pycache_prefix=" + compiled,
                                resource(program).toString()),
                        Stream.of(arguments))
                .toList();
    }

    static Path resource(String name) {
        try {
            return Path.of(SimulatedCluster.class.getResource(name).toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    Path node(String node) {
        return directory.resolve(node);
    }

    Path directory() {
        return directory;
    }

    /** Returns a runner that runs the product's commands on this cluster. */
    CommandRunner runner() {
        return new ScriptedCommandRunner().when(".*").by((target, command) -> {
            Answer answer = on(target.node(), command.line(), command.input());
            return new Exited(answer.code(), Output.of(answer.out()), Output.of(answer.err()));
        });
    }

    /** Runs a command line and returns its standard output. */
    String output(String node, String line) {
        return on(node, line).out();
    }

    /** Runs a command line and returns its exit code. */
    int exitCode(String node, String line) {
        return on(node, line).code();
    }

    /** Runs one command line on a node and waits for its end. */
    Answer on(String node, String line) {
        return on(node, line, "");
    }

    Answer on(String node, String line, String input) {
        Path nodeDirectory = node(node);
        Map<String, String> environment = Map.ofEntries(
                Map.entry("PATH", nodeDirectory + "/bin"),
                Map.entry("HOME", nodeDirectory + "/home"),
                Map.entry("PWD", nodeDirectory + "/home"),
                Map.entry("TMPDIR", nodeDirectory + "/root/tmp"),
                Map.entry("USER", "root"),
                Map.entry("LOGNAME", "root"),
                Map.entry("SHELL", "/bin/sh"),
                Map.entry("LAB_NODE_DIR", nodeDirectory.toString()),
                Map.entry("LAB_CLUSTER_DIR", directory.toString()),
                Map.entry("LAB_NODE", node),
                Map.entry("LAB_PACE", Double.toString(pace)));
        return run(nodeDirectory.resolve("home"), List.of("/bin/sh", "-c", line), environment, input);
    }

    private Answer run(Path where, List<String> command, Map<String, String> environment, String input) {
        try {
            Files.createDirectories(where);
            Path in = Files.createTempFile("standin", ".in");
            Path err = Files.createTempFile("standin", ".err");
            try {
                Files.writeString(in, input);
                ProcessBuilder builder = new ProcessBuilder(command)
                        .directory(where.toFile())
                        .redirectInput(in.toFile())
                        .redirectError(err.toFile());
                if (environment == null) {
                    builder.environment().put("LAB_PACE", Double.toString(pace));
                } else {
                    builder.environment().clear();
                    builder.environment().putAll(environment);
                }
                Process process = builder.start();
                String out;
                try (InputStream stream = process.getInputStream()) {
                    out = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                }
                if (!process.waitFor(20, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new IllegalStateException("still running: " + command);
                }
                return new Answer(process.exitValue(), out, Files.readString(err));
            } finally {
                Files.delete(in);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Switches faults on, as JSON; an empty object switches all off. */
    void faults(String node, String json) {
        write(node(node).resolve("faults.json"), json);
    }

    /** Converts lab seconds to real seconds at this cluster's pace. */
    double imposed(double seconds) {
        return seconds * pace;
    }

    /** Advances the clock of a VxVM cluster by this many lab seconds. */
    void letPass(double seconds) {
        String standIns = resource("/lab/standins").toString();
        runToSuccess(python("/lab/let_pass.py", standIns, directory.toString(), Double.toString(seconds)));
    }

    /** Starts a command line on a node in the background. */
    void begin(String node, String line) {
        on(node, "nohup sh -c '" + line + "' >/dev/null 2>&1 </dev/null &");
    }

    /** Closes all shared volumes on a node of vx-lab. The groups oradb and web must not run there. */
    void closeAll(String node) {
        begin(node, "collectorctl stop");
        await().until(() -> !on(node, "collectorctl status").out().equals("collector is running\n"));
        on(node, "hagrp -offline web_mnt -sys %1$s; hagrp -offline ora_mnt -sys %1$s".formatted(node));
        letPass(10);
    }

    /** Makes the node leave without VCS. The leave ends at once if no volume is open. */
    void leave(String node) {
        begin(node, "vxclustadm stopnode");
        await().until(() -> effects(node).contains("leave begun " + node));
        letPass(4);
    }

    void power(String node, String json) {
        write(node(node).resolve("power.json"), json);
    }

    static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String text(String relative) {
        try {
            return Files.readString(directory.resolve(relative));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a node's effects, each as "effect object". */
    List<String> effects(String node) {
        return text(node + "/effects.jsonl")
                .lines()
                .map(line -> line.replaceAll(".*\"effect\": \"([^\"]*)\", \"object\": \"([^\"]*)\".*", "$1 $2"))
                .toList();
    }

    record Answer(int code, String out, String err) {}

    /** An output that was recorded on a real host. */
    static Answer recorded(String name) {
        try {
            Path folder = resource("/lab/outputs/" + name + ".rc").resolveSibling("");
            return new Answer(
                    Integer.parseInt(
                            Files.readString(folder.resolve(name + ".rc")).strip()),
                    Files.readString(folder.resolve(name + ".stdout")),
                    Files.readString(folder.resolve(name + ".stderr")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
