package io.quiesce.lab;

import io.quiesce.lab.bmc.LabBmcAccess;
import io.quiesce.lab.state.DirectoryLock;
import io.quiesce.lab.state.KeyFiles;
import io.quiesce.lab.state.LabException;
import io.quiesce.lab.state.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Simulated storage clusters. Each node has a real SSH server on loopback, a real shell and a BMC.
 *
 * <p>All state is in one directory and survives a restart. An engine reaches the nodes with the files
 * {@code inventory.yml}, {@code known_hosts} and {@code identity}. It reaches the BMCs with {@code controllers.pem} and
 * {@code controllers.password}. One lab at a time may use a directory. Thread-safe.
 */
public final class Lab implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Lab.class);
    private static final long POLL_MILLIS = 25;

    /** Polling goes on while the lab is idle, to pick up state files that are edited by hand. */
    private static final long IDLE_POLL_MILLIS = 500;

    /** How long polling stays fast after activity. A command may leave a process behind that changes the node later. */
    private static final Duration BUSY_FOR = Duration.ofSeconds(10);

    private final DirectoryLock lock;
    private final Path directory;
    private final LabPrograms programs;
    private final Launcher launcher;
    private final KeyPair client;
    private final LabBmcAccess labBmcAccess;
    private final Ports ports = new Ports();
    private final LabScheduler scheduler;
    private final List<LabCluster> clusters = new ArrayList<>();
    private final AtomicInteger shutdowns = new AtomicInteger();
    private final AtomicBoolean closed = new AtomicBoolean();

    private volatile long lastActivityNanos = System.nanoTime();

    private Lab(Path directory, LabOptions options, String resources, DirectoryLock lock) {
        this.lock = lock;
        this.directory = directory;
        programs = LabPrograms.extract(resources, directory.resolve("programs"));
        client = KeyFiles.keyPair(directory.resolve("identity"), "quiesce-lab");
        labBmcAccess = new LabBmcAccess(directory);
        launcher = new Launcher(programs.python(), programs.file(LabPrograms.LAUNCHER), directory.resolve(".pipes"));
        scheduler = new LabScheduler(options);
    }

    /**
     * Starts the lab in a directory, and continues from any state that is stored there.
     *
     * @throws LabException if Python 3 is missing, or the directory cannot be used
     */
    public static Lab start(Path directory, LabOptions options) {
        return start(directory, options, "lab");
    }

    /** As {@link #start(Path, LabOptions)}, with the programs and clusters of another resource folder. */
    public static Lab start(Path directory, LabOptions options, String resources) {
        Path real;
        try {
            real = Files.createDirectories(directory).toRealPath();
        } catch (IOException e) {
            throw new LabException("the lab cannot use the directory " + directory, e);
        }
        DirectoryLock lock = DirectoryLock.take(real);
        Lab lab;
        try {
            lab = new Lab(real, options, resources, lock);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
        try {
            lab.open();
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
        return lab;
    }

    private void open() {
        for (Path definition : programs.clusterDefinitions()) {
            clusters.add(new LabCluster(this, directory.resolve(LabPrograms.clusterName(definition)), definition));
        }
        LabInventoryFiles.write(directory, clusters, labBmcAccess);
        clusters.forEach(cluster -> cluster.nodes().forEach(LabNode::updateState));
        scheduler.repeat(this::pollNodes, this::millisUntilNextPoll);
    }

    /** Switches to fast polling, because a node has received a command, is going down or is booting. */
    void noteActivity() {
        lastActivityNanos = System.nanoTime();
    }

    private long millisUntilNextPoll() {
        return System.nanoTime() - lastActivityNanos < BUSY_FOR.toNanos() ? POLL_MILLIS : IDLE_POLL_MILLIS;
    }

    private void pollNodes() {
        for (LabCluster cluster : clusters) {
            for (LabNode node : cluster.nodes()) {
                try {
                    node.updateState();
                } catch (RuntimeException e) {
                    log.warn("{}/{} could not be looked after", cluster.name(), node.name(), e);
                }
            }
        }
    }

    /** The directory that holds everything of this lab. */
    public Path directory() {
        return directory;
    }

    /** The inventory with which an engine reaches this lab; it names the other files. */
    public Path inventory() {
        return directory.resolve("inventory.yml");
    }

    /** The host keys of all nodes. */
    public Path knownHosts() {
        return directory.resolve("known_hosts");
    }

    /**
     * Clears a cluster's state, journals, effects and faults, and switches all nodes on. Ports and keys stay the same.
     *
     * @throws LabException if there is no such cluster
     */
    public void reset(String cluster) {
        cluster(cluster)
                .orElseThrow(() -> new LabException("there is no cluster " + cluster + " in this lab"))
                .reset();
    }

    List<LabCluster> clusters() {
        return List.copyOf(clusters);
    }

    public Optional<LabCluster> cluster(String name) {
        return clusters.stream().filter(c -> c.name().equals(name)).findFirst();
    }

    LabOptions options() {
        return scheduler.options();
    }

    LabPrograms programs() {
        return programs;
    }

    Launcher launcher() {
        return launcher;
    }

    PublicKey clientKey() {
        return client.getPublic();
    }

    LabBmcAccess bmcAccess() {
        return labBmcAccess;
    }

    Ports ports() {
        return ports;
    }

    LabScheduler scheduler() {
        return scheduler;
    }

    /** Updates the state of the VMs after a node went off. Works in the background, because it runs Python. */
    void settleSoon(String cluster) {
        scheduler.execute(() -> cluster(cluster).ifPresent(it -> {
            try {
                it.settle();
            } catch (LabException e) {
                log.warn("the files of {} may be old: {}", cluster, e.getMessage());
            }
        }));
    }

    /** Every second shutdown cuts the caller's connection before the exit status is sent. */
    boolean nextShutdownDropsConnection() {
        return shutdowns.getAndIncrement() % 2 == 1;
    }

    /** Closes every port. Work in progress on the nodes continues, and the next start finds it again. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        scheduler.stopTimer();
        ports.releaseAll();
        clusters.forEach(LabCluster::close);
        launcher.close();
        scheduler.stopThreads();
        lock.close();
    }
}
