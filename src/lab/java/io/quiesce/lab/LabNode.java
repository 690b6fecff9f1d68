package io.quiesce.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lab.bmc.BmcJournal;
import io.quiesce.lab.bmc.ManagedHost;
import io.quiesce.lab.state.Faults;
import io.quiesce.lab.state.Journal;
import io.quiesce.lab.state.LabException;
import io.quiesce.lab.state.LabPowerState;
import io.quiesce.lab.state.PortMode;
import io.quiesce.lab.state.PowerFile;
import io.quiesce.lab.state.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One simulated node: its ports, its power, its faults and the commands that it received.
 *
 * <p>The state is stored in the node's directory. The lab calls {@link #updateState} often to apply changes that depend on
 * time. Thread-safe.
 */
public final class LabNode implements ManagedHost {

    private static final Logger log = LoggerFactory.getLogger(LabNode.class);
    private static final double BOOT_MILLIS = 10_000;
    /** After a shutdown begins, the connections and the port close at a random moment within this time. */
    private static final double MAX_CUT_DELAY_MILLIS = 600;

    private final Path directory;
    private final Lab lab;
    private final Journal journal;
    private final Faults faults;
    private final NodeServer server;
    private final BmcServer bmc;
    private final PowerFile powerFile;
    private boolean goingDown;
    private boolean shutdownAnswered;
    private long cutAtMillis;
    private boolean closed;

    LabNode(Lab lab, Path directory) {
        this.lab = lab;
        this.directory = directory;
        this.journal = new Journal(directory.resolve("journal.jsonl"));
        this.faults = new Faults(directory.resolve("faults.json"));
        this.powerFile = new PowerFile(directory.resolve("power.json"));
        ObjectNode known = StateFile.read(directory.resolve("node.json"));
        this.server = new NodeServer(this, lab, known.path("port").asInt(0));
        this.bmc = new BmcServer(this, lab, known.path("controllerPort").asInt(0));
        rememberPorts();
    }

    @Override
    public String name() {
        return String.valueOf(directory.getFileName());
    }

    private String cluster() {
        return directory.getName(directory.getNameCount() - 2).toString();
    }

    String fullName() {
        return cluster() + "/" + name();
    }

    public Path directory() {
        return directory;
    }

    Path home() {
        return directory.resolve("home");
    }

    public int port() {
        return server.port().number();
    }

    public int bmcPort() {
        return bmc.port().number();
    }

    public BmcJournal bmcJournal() {
        return bmc.journal();
    }

    synchronized boolean bmcAnswers() {
        return bmc.port().isOpen();
    }

    public Journal journal() {
        return journal;
    }

    @Override
    public Faults faults() {
        return faults;
    }

    String role() {
        return StateFile.read(directory.resolve("node.json")).path("role").asText();
    }

    public List<ObjectNode> effects() {
        return StateFile.readLines(directory.resolve("effects.jsonl"));
    }

    /** Whether the system runs: {@code on} or {@code off}. Synchronized, so that the port already matches. */
    public synchronized String power() {
        return StateFile.read(directory.resolve("power.json")).path("power").asText("on");
    }

    /** Whether the node is shutting down or booting. */
    public boolean isChanging() {
        ObjectNode now = StateFile.read(directory.resolve("power.json"));
        return now.path("goingDownAt").isNumber() || now.path("bootingUntil").isNumber();
    }

    KeyPair trueHostKey() {
        return server.trueHostKey();
    }

    synchronized boolean admitsLogins() {
        return !goingDown && !faults.isOn("login-refused");
    }

    /** Returns the complete environment of a command. The command inherits no other variable. */
    Map<String, String> environment() {
        return Map.ofEntries(
                Map.entry("PATH", directory.resolve("bin").toString()),
                Map.entry("HOME", home().toString()),
                Map.entry("PWD", home().toString()),
                Map.entry("TMPDIR", directory.resolve("root/tmp").toString()),
                Map.entry("USER", "root"),
                Map.entry("LOGNAME", "root"),
                Map.entry("SHELL", "/bin/sh"),
                Map.entry("LAB_NODE_DIR", directory.toString()),
                Map.entry("LAB_CLUSTER_DIR", String.valueOf(directory.getParent())),
                Map.entry("LAB_NODE", name()),
                Map.entry("LAB_PACE", Double.toString(lab.options().pace())));
    }

    /** Runs a received command now, later or never, depending on the transport faults. */
    void admit(String line, Runnable run) {
        if (faults.isOn("hangs")) {
            return;
        }
        if (faults.dropsLine(line, "before")) {
            cutAll();
            return;
        }
        lab.scheduler().after(faults.delayMillis("slow", 1000), run);
    }

    private synchronized void cutAll() {
        server.cutAll();
    }

    /**
     * Whether the exit status of a command that just ended is lost because the node is going down. Every second
     * shutdown cuts its own connection, as happens on real hosts.
     */
    boolean cutsThisAnswer() {
        lab.noteActivity();
        synchronized (this) {
            updateState();
            if (!goingDown || shutdownAnswered) {
                return false;
            }
            shutdownAnswered = true;
        }
        return lab.nextShutdownDropsConnection();
    }

    /** Advances a shutdown or a boot according to the power file and the clock, and opens or closes the ports. */
    synchronized void updateState() {
        if (closed) {
            return;
        }
        bmc.port().switchTo(mode("bmc-dead"));
        ObjectNode power = powerFile.read();
        double now = seconds();
        boolean on = isRunning(power);
        JsonNode goingDownAt = power.path("goingDownAt");
        if (goingDownAt.isNumber() || power.path("bootingUntil").isNumber()) {
            lab.noteActivity();
        }
        boolean begun = now >= power.path("startsAt").asDouble(0);
        if (on && begun && goingDownAt.isNumber()) {
            advanceShutdown(now >= goingDownAt.asDouble());
            return;
        }
        goingDown = false;
        shutdownAnswered = false;
        JsonNode bootingUntil = power.path("bootingUntil");
        if (!on && bootingUntil.isNumber() && now >= bootingUntil.asDouble() && !faults.isOn("does-not-boot")) {
            finishBoot();
        } else {
            setSshPortOpen(on);
        }
    }

    private void advanceShutdown(boolean powerOffIsDue) {
        if (!goingDown) {
            goingDown = true;
            cutAtMillis = System.currentTimeMillis()
                    + lab.options().scaledMillis(ThreadLocalRandom.current().nextDouble(MAX_CUT_DELAY_MILLIS));
        }
        if (powerOffIsDue && !faults.isOn("hangs-in-shutdown")) {
            switchOff(NodeProcesses::endAll, powerFile.read().path("reboots").asBoolean());
        } else {
            // sshd stops early in a shutdown, so the port closes long before the power goes off
            setSshPortOpen(System.currentTimeMillis() < cutAtMillis);
        }
    }

    private void setSshPortOpen(boolean on) {
        server.port().switchTo(on ? mode("unreachable") : PortMode.CLOSED);
    }

    /** Returns the mode of a port under this fault: silent or closed while the fault is on, otherwise open. */
    private PortMode mode(String fault) {
        return faults.parameters(fault)
                .map(p -> p.path("mode").asText("refused").equals("silent") ? PortMode.SILENT : PortMode.CLOSED)
                .orElse(PortMode.OPEN);
    }

    /** Ends all processes of the node, including those in detached sessions, and marks the node as off or booting. */
    private void switchOff(Consumer<Path> ending, boolean reboots) {
        setSshPortOpen(false);
        ending.accept(directory);
        ObjectNode off = powerFile.read().deepCopy();
        off.put("power", "off").put("offAt", seconds());
        off.putNull("goingDownAt");
        off.remove(List.of("bootingUntil", "bootingSince", "startsAt", "reboots"));
        if (reboots) {
            // without bootingSince, the BMC shows the power as on throughout
            off.put("bootingUntil", endOfBoot());
        }
        powerFile.write(off);
        goingDown = false;
        shutdownAnswered = false;
        recordEffect("node off");
        lab.settleSoon(cluster());
        log.info("{} is off", fullName());
    }

    private double endOfBoot() {
        return seconds() + lab.options().scaledMillis(BOOT_MILLIS) / 1000.0;
    }

    private void finishBoot() {
        Kernels.bootNewest(directory.resolve("root"));
        ObjectNode on = powerFile.read().deepCopy();
        on.put("power", "on").put("bootedAt", seconds());
        on.putNull("goingDownAt");
        on.remove(List.of("bootingUntil", "bootingSince"));
        powerFile.write(on);
        recordEffect("node on");
        setSshPortOpen(true);
        log.info("{} is on", fullName());
    }

    @Override
    public synchronized LabPowerState powerState() {
        updateState();
        return LabPowerState.of(
                powerFile.read(), seconds(), lab.options().scaledMillis(LabPowerState.BETWEEN_MILLIS) / 1000.0);
    }

    /** Switching on takes the time of a boot. Switching off is immediate. */
    public void switchPower(boolean on) {
        if (on) {
            powerOn();
        } else {
            powerOff();
        }
    }

    @Override
    public synchronized void powerOn() {
        ObjectNode power = powerFile.read();
        if (!isRunning(power) && !power.path("bootingUntil").isNumber()) {
            ObjectNode booting = power.deepCopy();
            booting.put("bootingSince", seconds());
            booting.put("bootingUntil", endOfBoot());
            powerFile.write(booting);
        }
    }

    @Override
    public synchronized void powerOff() {
        ObjectNode power = powerFile.read();
        if (isRunning(power)) {
            switchOff(NodeProcesses::killAll, false);
        } else {
            ObjectNode off = power.deepCopy();
            off.remove(List.of("bootingUntil", "bootingSince"));
            powerFile.write(off);
        }
    }

    /** Runs {@code shutdown} on the node, faults included. A node that is booting or hangs ignores the button. */
    @Override
    public void pressButton() {
        if (isRunning(StateFile.read(directory.resolve("power.json"))) && !faults.isOn("hangs")) {
            NodeProcesses.run(
                    home(), environment(), directory.resolve("bin/shutdown").toString(), "-h", "now");
        }
    }

    private static boolean isRunning(ObjectNode power) {
        return power.path("power").asText("on").equals("on");
    }

    private void recordEffect(String effect) {
        ObjectNode line =
                StateFile.object().put("time", Instant.now().toString()).put("effect", effect);
        StateFile.appendLine(directory.resolve("effects.jsonl"), line.put("object", name()));
    }

    /** Stops the node and clears its journals, effects and faults, before the cluster is seeded again. */
    synchronized void suspend() {
        close();
        NodeProcesses.killAll(directory);
        journal.clear();
        bmc.journal().clear();
        try {
            Files.deleteIfExists(directory.resolve("effects.jsonl"));
            Files.deleteIfExists(directory.resolve("faults.json"));
        } catch (IOException e) {
            throw new LabException("cannot clear " + directory, e);
        }
    }

    /** Restarts the node after the cluster was seeded again. */
    synchronized void resume() {
        faults.reload();
        rememberPorts();
        goingDown = false;
        shutdownAnswered = false;
        closed = false;
        updateState();
    }

    synchronized void close() {
        closed = true;
        setSshPortOpen(false);
        bmc.port().switchTo(PortMode.CLOSED);
    }

    private void rememberPorts() {
        Path file = directory.resolve("node.json");
        ObjectNode known = StateFile.read(file);
        ObjectNode now = known.deepCopy().put("port", port()).put("controllerPort", bmcPort());
        if (!now.equals(known)) {
            StateFile.write(file, now);
        }
    }

    private static double seconds() {
        return System.currentTimeMillis() / 1000.0;
    }
}
