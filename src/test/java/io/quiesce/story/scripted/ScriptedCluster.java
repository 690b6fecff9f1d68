package io.quiesce.story.scripted;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.stacks.vxvm.probes.Framed;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * The hosts of one cluster of {@code story/inventory.yml}: their power, identity, applications and faults. A subclass
 * adds the state of a stack and the rules that answer its commands.
 *
 * <p>No shell runs: a rule gives the output of a whole command line. Scenarios in the lab test the lines themselves.
 * A reboot takes 20 seconds. Any other change takes effect at once, unless a fault holds it up. One command is answered at a time.
 */
public class ScriptedCluster implements CommandRunner {

    private static final Duration REBOOT_TAKES = Duration.ofSeconds(20);

    private final String name;
    private final List<String> nodes;
    private final Clock clock;
    private final ScriptedCommandRunner shells = new ScriptedCommandRunner();
    private final Set<String> off = new TreeSet<>();
    private final Set<String> halfDown = new HashSet<>();
    private final Map<String, Integer> boots = new HashMap<>();
    private final Set<List<Object>> faults = new HashSet<>();
    private final Map<String, String> lostCommands = new HashMap<>();
    private final Map<String, String> swappedAddresses = new HashMap<>();
    private final Map<String, String> swappedBmcs = new HashMap<>();
    private final Set<String> running = new HashSet<>();
    private final Map<String, Instant> upSince = new HashMap<>();
    private final Map<String, Instant> backAt = new HashMap<>();
    private final Map<String, Map<String, Instant>> toldToGoDown = new HashMap<>();
    private final Set<String> patched = new HashSet<>();
    private final Set<String> onNewKernel = new HashSet<>();
    private final Set<String> depooled = new TreeSet<>();
    private final List<String> changes = new ArrayList<>();

    public ScriptedCluster(String name, Clock clock, String... nodes) {
        this.name = name;
        this.nodes = List.of(nodes);
        this.clock = clock;
        on("true|.* # parses scripts", (node, line) -> prints(""));
        on("systemctl show --property=Id,ActiveState,InvocationID .*", (node, line) -> prints(""));
        on("cat /proc/uptime", (node, line) -> describeUptime(node));
        on("uname -n\n.*", (node, line) -> prints(hostName(node), machineId(node), bootId(node)));
        on(".*product_uuid.*", (node, line) -> prints(machineId(node), uuid(node)));
        on(".*section boot .*", (node, line) -> prints(identity(node, line)));
        on(
                ".*section privilege .*",
                (node, line) -> prints(
                        identity(node, line).part("privilege", has(node, Fault.NOT_ROOT) ? "lacks PRIVILEGE" : "")));
        on(
                ".*section room .*",
                (node, line) ->
                        prints(new Framed().part("missing", "").part("ps", "").part("room", "")));
        on(".*\nshutdown -h now\n", (node, line) -> guard(node, line).orElseGet(() -> shutDown(node)));
        on(".*'end of blockers'\n", (node, line) -> prints(blockers(node, line) + "end of blockers"));
        on(".*'end of boot'\n", (node, line) -> describeBoot(node));
        on(".*\nshutdown -r now\n", (node, line) -> guard(node, line).orElseGet(() -> reboot(node, line)));
        on("depool", (node, line) -> {
            depooled.add(node);
            return changed("depool", node);
        });
        on("repool", (node, line) -> {
            depooled.remove(node);
            return changed("repool", node);
        });
        on(".*\\|\\| download\n", this::download);
        on("install-updates|.*# of the patch\n", (node, line) -> patch(node));
        on(".*echo pending\n.*", (node, line) -> dryRun(node));
        on(
                ".*# with versions\n",
                (node, line) -> prints(
                        patched.contains(node) && has(node, Fault.PATCH_UPGRADES_STACK)
                                ? "ceph-base 2"
                                : "ceph-base 1"));
        on(
                "needs-reboot",
                (node, line) -> exits(has(node, Fault.NEEDED_UNKNOWN) ? 127 : needsReboot(node) ? 0 : 1, ""));
        on(
                "check-host",
                (node, line) -> has(node, Fault.UNHEALTHY)
                        ? new Exited(2, Output.of("CRITICAL - no database\n"), Output.EMPTY)
                        : prints("OK"));
    }

    public String name() {
        return name;
    }

    public List<String> nodes() {
        return nodes;
    }

    // What a story does to the hosts

    public synchronized void fault(String node, Fault fault) {
        faults.add(List.of(known(node), fault));
    }

    public synchronized void fix(String node, Fault fault) {
        if (!faults.remove(List.of(node, fault))) {
            throw new IllegalArgumentException(node + " does not have the fault " + fault);
        }
        catchUp();
    }

    /** Cuts the connection before the node receives a command line with these words. */
    public synchronized void loseCommands(String node, String words) {
        lostCommands.put(known(node), words);
    }

    public synchronized void fixConnection(String node) {
        lostCommands.remove(known(node));
    }

    public synchronized void cutPower(String node) {
        off.add(known(node));
        toldToGoDown.remove(node);
        halfDown.remove(node);
        catchUp();
    }

    /** Starts an application or a guest, without recording a change. */
    public synchronized void startWorkload(String workload) {
        running.add(workload);
    }

    public synchronized void stopWorkload(String workload) {
        running.remove(workload);
        catchUp();
    }

    /** Reboots the node behind the back of a run. */
    public synchronized void rebootByHand(String node) {
        cutPower(node);
        boot(node);
    }

    /** Installs a newer kernel without recording a change, so that the node needs a reboot. */
    public synchronized void patchByHand(String node) {
        patched.add(known(node));
    }

    public synchronized boolean isUpToDate(String node) {
        return patched.contains(node);
    }

    public synchronized void switchOnByHand(String node) {
        boot(known(node));
    }

    /** Acts as if the inventory gave each of the two nodes the address of the other. */
    public synchronized void swapAddresses(String one, String other) {
        swappedAddresses.putAll(Map.of(known(one), other, known(other), one));
    }

    /** Acts as if the inventory gave each of the two nodes the BMC of the other. */
    public synchronized void swapBmcs(String one, String other) {
        swappedBmcs.putAll(Map.of(known(one), other, known(other), one));
    }

    // What a story asks of the hosts

    public synchronized List<String> off() {
        return List.copyOf(off);
    }

    /**
     * Whether the node still answers, although it has accepted this request within the last half hour.
     *
     * @param request "shutdown" or "reboot"
     */
    public synchronized boolean mayStillGoDown(String node, String request) {
        return answers(node)
                && toldToGoDown
                        .getOrDefault(node, Map.of())
                        .getOrDefault(request, Instant.MIN)
                        .isAfter(clock.instant().minus(Duration.ofMinutes(30)));
    }

    /** The nodes that the hook "depool" has taken out of their load balancer, and "repool" has not put back. */
    public synchronized List<String> depooled() {
        return List.copyOf(depooled);
    }

    /** All changes in their order. Each reads like "halt ledger": one word, and its object. */
    public synchronized List<String> changes() {
        return List.copyOf(changes);
    }

    /** The objects of the changes with this verb, in their order. */
    public List<String> changes(String verb) {
        return changes().stream()
                .filter(change -> change.startsWith(verb + " "))
                .map(change -> change.substring(verb.length() + 1))
                .toList();
    }

    /** The nodes on which a run has ended processes, in that order. */
    public List<String> stops() {
        return shells.stopped().stream().map(stop -> stop.target().node()).toList();
    }

    /** Like {@link #stops}, without those of a series, which end only the series' own probes. */
    public List<String> stopsOfTurns(String seriesId) {
        return shells.stopped().stream()
                .filter(stop -> !stop.id().equals(Origin.runPrefix(seriesId)))
                .map(stop -> stop.target().node())
                .toList();
    }

    // For the stacks

    /** Answers the command lines that fully match. The function gets the node and the line. */
    public final void on(String pattern, BiFunction<String, String, CommandResult> answer) {
        shells.when(pattern).by((target, command) -> answer.apply(target.node(), command.line()));
    }

    /** Adds an application that runs on this node. The inventory controls it with "NAME status", "stop" and "start". */
    public final void application(String application, String home) {
        running.add(application);
        on(application + " status", (node, line) -> exits(node.equals(home) && runs(application) ? 0 : 3, ""));
        on(application + " stop", (node, line) -> {
            if (has(node, Fault.APPLICATION_DOES_NOT_STOP)) {
                return exits(1, "timed out");
            }
            running.remove(application);
            catchUp();
            return changed("halt", application);
        });
        on(application + " start", (node, line) -> {
            running.add(application);
            return changed("start", application);
        });
    }

    public final boolean runs(String workload) {
        return running.contains(workload);
    }

    /** Completes what a fault has held up. Called after each change from outside. */
    public void catchUp() {}

    public void booted(String node) {}

    /** Whether a package manager works on the node, so that the probe for package locks names it. */
    public boolean isUpgrading(String node) {
        return has(node, Fault.FOREIGN_UPGRADE);
    }

    public final boolean has(String node, Fault fault) {
        return faults.contains(List.of(node, fault));
    }

    public final boolean anyHas(Fault fault) {
        return nodes.stream().anyMatch(node -> has(node, fault));
    }

    public final boolean isUp(String node) {
        return !off.contains(node) && !halfDown.contains(node);
    }

    public final Instant timeOn(String node) {
        return clock.instant().plusSeconds(has(node, Fault.CLOCK_SKEW) ? 300 : 0);
    }

    public final Exited changed(String verb, String object) {
        changes.add(verb + " " + object);
        return prints("");
    }

    public static String machineId(String node) {
        return uuid(node).replace("-", "");
    }

    public static Exited prints(String... lines) {
        String text = String.join("\n", lines);
        return new Exited(0, Output.of(text.isEmpty() ? "" : text + "\n"), Output.EMPTY);
    }

    public static Exited prints(Framed sections) {
        return new Exited(0, Output.of(sections.text()), Output.EMPTY);
    }

    public static Exited exits(int code, String error) {
        return new Exited(code, Output.EMPTY, Output.of(error));
    }

    // The wire

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        String node = swappedAddresses.getOrDefault(target.node(), target.node());
        if (!target.cluster().equals(name) || !nodes.contains(node)) {
            return NotStarted.noSuchNode(target);
        }
        finishReboots();
        if (command.kind() == Command.Kind.POWER) {
            return bmc(swappedBmcs.getOrDefault(target.node(), target.node()), command.line());
        }
        if (!answers(node)) {
            return silence(node);
        }
        if (lostCommands.containsKey(node) && command.line().contains(lostCommands.get(node))) {
            return lostConnection();
        }
        return shells.run(new Target(name, node), command);
    }

    public synchronized Optional<CommandResult> refusalOfOtherMachine(Target target, Command change) {
        finishReboots();
        return shells.refusalOfOtherMachine(
                new Target(name, swappedAddresses.getOrDefault(target.node(), target.node())), change);
    }

    @Override
    public void forget(Target target, String id) {
        shells.forget(target, id);
    }

    @Override
    public synchronized CommandResult stop(Target target, String idPrefix) {
        if (!target.cluster().equals(name) || !nodes.contains(target.node())) {
            return NotStarted.noSuchNode(target);
        }
        finishReboots();
        return answers(target.node()) ? shells.stop(target, idPrefix) : silence(target.node());
    }

    private boolean answers(String node) {
        return isUp(node) && !has(node, Fault.UNREACHABLE) && !has(node, Fault.PENALTY);
    }

    private NotStarted silence(String node) {
        if (has(node, Fault.PENALTY)) {
            return new NotStarted(CommandResult.Reason.THROTTLED, "Not allowed at this time");
        }
        return isUp(node)
                ? new NotStarted(Reason.UNREACHABLE, "no route to host")
                : new NotStarted(Reason.REFUSED, "connection refused");
    }

    private static ConnectionLost lostConnection() {
        return new ConnectionLost("the connection was reset", Output.EMPTY, Output.EMPTY);
    }

    private CommandResult bmc(String node, String request) {
        if (has(node, Fault.BMC_DEAD)) {
            return new NotStarted(Reason.UNREACHABLE, "the BMC does not answer");
        }
        if (has(node, Fault.BMC_REFUSES_LOGIN)) {
            return new NotStarted(Reason.LOGIN_REFUSED, "the BMC refused the login");
        }
        return switch (request) {
            case "power state" -> prints(off.contains(node) ? "off" : "on");
            case "power uuid" -> prints(has(node, Fault.BMC_WITHOUT_UUID) ? "" : uuid(node));
            case "power on" -> powerOn(node);
            case "power force-off" -> forceOff(node);
            default -> throw new AssertionError("no story expects '%s' for %s".formatted(request, node));
        };
    }

    private Exited powerOn(String node) {
        changed("power-on", node);
        if (!has(node, Fault.IGNORES_POWER_ON)) {
            boot(node);
        }
        return prints("accepted");
    }

    private Exited forceOff(String node) {
        changed("force-off", node);
        cutPower(node);
        return prints("accepted");
    }

    private void boot(String node) {
        if (!off.remove(node)) {
            return;
        }
        backAt.remove(node);
        if (has(node, Fault.HANGS_IN_BOOT)) {
            halfDown.add(node);
        } else {
            boots.merge(node, 1, Integer::sum);
            upSince.put(node, clock.instant());
            if (patched.contains(node) && !has(node, Fault.BOOTS_OLD_KERNEL)) {
                onNewKernel.add(node);
            }
            booted(node);
        }
    }

    private String blockers(String node, String line) {
        boolean isInhibited = has(node, Fault.INHIBITOR) && line.contains("package_managers; inhibitors");
        return (isUpgrading(node) ? "package|4242|unattended-upgr|/var/lib/dpkg/lock-frontend\n" : "")
                + (isInhibited ? "inhibitor|977|backup|Nightly backup\n" : "");
    }

    /** The check with which a command to reboot or to shut down begins. */
    private Optional<CommandResult> guard(String node, String line) {
        if (faults.remove(List.of(node, Fault.LATE_FOREIGN_UPGRADE))) {
            fault(node, Fault.FOREIGN_UPGRADE);
        }
        String blockers = line.contains("blockers=$(") ? blockers(node, line) : "";
        return blockers.isEmpty() ? Optional.empty() : Optional.of(new Exited(75, Output.of(blockers), Output.EMPTY));
    }

    private Exited shutDown(String node) {
        if (has(node, Fault.NOT_ROOT)) {
            return exits(1, "Call to PowerOff failed: Access denied");
        }
        accept(node, "shutdown");
        if (has(node, Fault.HANGS_IN_SHUTDOWN)) {
            halfDown.add(node);
        } else if (!has(node, Fault.IGNORES_SHUTDOWN) && !has(node, Fault.IGNORES_POWER_OFF)) {
            cutPower(node);
        }
        return changed("shutdown", node);
    }

    private CommandResult reboot(String node, String line) {
        if (has(node, Fault.REFUSES_REBOOT) || !line.contains(bootId(node))) {
            return exits(1, "Call to Reboot failed: Access denied");
        }
        accept(node, "reboot");
        if (has(node, Fault.HANGS_IN_SHUTDOWN)) {
            halfDown.add(node);
        } else if (!has(node, Fault.IGNORES_SHUTDOWN)) {
            cutPower(node);
            backAt.put(node, clock.instant().plus(REBOOT_TAKES));
        }
        Exited accepted = changed("reboot", node);
        return has(node, Fault.REBOOT_UNANSWERED) ? lostConnection() : accepted;
    }

    private void accept(String node, String request) {
        toldToGoDown.computeIfAbsent(node, any -> new HashMap<>()).put(request, clock.instant());
    }

    private void finishReboots() {
        Map.copyOf(backAt).forEach((node, time) -> {
            if (!clock.instant().isBefore(time)) {
                boot(node);
            }
        });
    }

    /** A kernel is up for a while before its host answers, so the time is rounded up. */
    private Exited describeUptime(String node) {
        long hundredths = Duration.between(upSince.getOrDefault(node, Instant.EPOCH), clock.instant())
                                .toMillis()
                        / 10
                + 1;
        return prints("%d.%02d 1.00".formatted(hundredths / 100, hundredths % 100));
    }

    private Exited describeBoot(String node) {
        String state = has(node, Fault.STOPPING) ? "stopping" : "running";
        boolean hasRebooted = boots.containsKey(node);
        return prints(
                hostName(node),
                machineId(hasRebooted && has(node, Fault.REINSTALLED_AT_REBOOT) ? "another" : node),
                bootId(node),
                onNewKernel.contains(node) ? "6.1.0-28" : "6.1.0-27",
                hasRebooted && has(node, Fault.BOOT_UNFINISHED) ? "starting" : state,
                has(node, Fault.FAILED_UNIT) ? "failed data.mount" : "",
                has(node, Fault.NOT_ROOT) ? "lacks PRIVILEGE" : "",
                "end of boot");
    }

    private String hostName(String node) {
        return boots.containsKey(node) && has(node, Fault.RENAMED_AT_REBOOT) ? "dhcp-17" : node;
    }

    private Exited dryRun(String node) {
        return prints(
                "apt",
                isUpToDate(node) ? "" : "pending",
                has(node, Fault.PATCH_UPGRADES_STACK) ? "stack ceph-base" : "",
                has(node, Fault.PATCH_REMOVES_PACKAGE) ? "lost backup-client" : "");
    }

    private Exited download(String node, String line) {
        if (has(node, Fault.PATCH_REMOVES_PACKAGE) && !line.contains("|backup-client)")) {
            return exits(
                    78,
                    "nothing more is installed, since the patch would remove packages that were installed by hand: backup-client");
        }
        if (has(node, Fault.MIRROR_DOWN)) {
            return exits(100, "E: Failed to fetch http://mirror.example.org/debian/dists/bookworm/InRelease");
        }
        return has(node, Fault.PATCH_UPGRADES_STACK)
                ? exits(78, "nothing more is installed, since the patch would change packages of the stack: ceph-base")
                : changed("download", node);
    }

    private Exited patch(String node) {
        if (has(node, Fault.PATCH_FAILS)) {
            return exits(100, "E: Could not get lock /var/lib/dpkg/lock");
        }
        patched.add(node);
        return changed("patch", node);
    }

    private boolean needsReboot(String node) {
        return patched.contains(node) && !onNewKernel.contains(node);
    }

    private Framed identity(String node, String line) {
        Framed identity = new Framed()
                .part("name", hostName(node))
                .part("id", machineId(node))
                .part("os-id", machineId(node))
                .part("boot", bootId(node))
                .part("clock", Long.toString(timeOn(node).getEpochSecond()));
        return line.contains("section init ")
                ? identity.part("init", describeBoot(node).out().text().strip())
                : identity;
    }

    protected String bootId(String node) {
        return uuid(node + boots.getOrDefault(node, 0));
    }

    private static String uuid(String seed) {
        return UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private String known(String node) {
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("%s has no node %s, only %s".formatted(name, node, nodes));
        }
        return node;
    }
}
