package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.Daemons;
import io.quiesce.stacks.openvstorage.node.FrameworkProbe;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.OutputLines;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.RabbitMq;
import io.quiesce.stacks.openvstorage.node.UnreadableProbes;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Probes one node for a health check, and changes nothing. The quick probes share one command. Each probe that may hang
 * has its own, so a timeout loses no other answer. Two parts of the check are separate: {@code VPoolProbe} writes to
 * the vPool, and the second sample of {@link Queues} needs a delay.
 */
@Sends(value = "service … status", source = "sysvinit-utils, service(8)", seen = "3.06")
@Sends(value = "mountpoint", source = "util-linux 2.38, mountpoint(1)", seen = "2.38")
public final class NodeExaminer {

    private static final Duration DEADLINE = Duration.ofMinutes(4);
    private static final Duration MOUNT_DEADLINE = Duration.ofSeconds(15);
    private static final String WHAT = "the probe of a node's health";

    /** Each disk of ALBA must be a mount; its directory names the ASD. */
    private static final String DISKS = """
            section disks timeout -s KILL 10 ls -1 /mnt/alba-asd
            if [ "$rc" = 0 ]; then
              printf '%s\\n' "$out" | while IFS= read -r disk; do
                [ -n "$disk" ] || continue
                one=$(timeout -s KILL 10 mountpoint "/mnt/alba-asd/$disk" 2>&1 </dev/null); rc=$?
                printf '@disk %s\\n' "$rc"
                printf '%s\\n' "$disk" "$one" | bars
              done
            fi
            """;

    /** Stands for a list of disks that could not be read. An empty map would claim that the node has no disks. */
    private static final Map<String, MountStatus> UNKNOWN_DISKS = Map.of("*", MountStatus.UNKNOWN);

    private final CommandRunner runner;
    private final Clock clock;

    public NodeExaminer(CommandRunner runner, Clock clock) {
        this.runner = runner;
        this.clock = clock;
    }

    /** Runs all probes that apply to the node. A missing or unparsable answer counts as not read; it never throws. */
    public NodeAnswers probe(Target target, List<VPool> vpools) {
        Reading<NodeBasics> basics = basicsAndConfiguration(target, vpools);
        Optional<NodeFacts> facts = basics.asOptional().map(NodeBasics::facts);
        boolean hasBroker = facts.filter(NodeFacts::hasBroker).isPresent();
        List<VPoolAccess> pools = facts.map(node ->
                        Flush.accessesByNode(Map.of(target, node), vpools).getOrDefault(target, List.of()))
                .orElse(List.of());
        return new NodeAnswers(
                basics,
                readIf(hasBroker, () -> new Queues(runner).sample(target)),
                readIf(hasBroker, () -> new RabbitMq(runner).status(target)),
                facts.filter(node -> !node.arakoonClusters().isEmpty())
                        .map(node -> Reading.readable(() -> new Arakoon(runner).members(target, node))),
                readIf(!pools.isEmpty(), () -> new Volumes(runner).list(target, pools)));
    }

    private static <T> Optional<Reading<T>> readIf(boolean wanted, Supplier<Reading<T>> reader) {
        return wanted ? Optional.of(Reading.readable(reader)) : Optional.empty();
    }

    /** Reads only the node's facts and, on a master, the configuration. An unparsable answer counts as not read. */
    public Reading<NodeFacts> facts(Target target) {
        return Reading.readable(() -> new NodeProbe(runner, clock).read(target))
                .map(node -> new FrameworkProbe(runner).read(target, node));
    }

    /** Runs the quick probes and, on a master, reads the configuration. An unparsable answer counts as not read. */
    public Reading<NodeBasics> basicsAndConfiguration(Target target, List<VPool> vpools) {
        return Reading.readable(() -> basics(target, vpools))
                .map(basics -> new NodeBasics(
                        new FrameworkProbe(runner).read(target, basics.facts()), basics.daemons(), basics.disks()));
    }

    /**
     * Runs only the quick probes, which are enough after a repair. Each vPool mount gets its own command. A FUSE
     * process that hangs in the kernel blocks every access to its mount, and cannot be killed.
     */
    public Reading<NodeBasics> basics(Target target, List<VPool> vpools) {
        Instant before = clock.instant();
        CommandResult result = runner.runProbe(
                target,
                Command.readOnly("health-look", runner.probeTimeouts().scaleLimits(script()), DEADLINE)
                        .describedAs("Check the node's health"));
        Instant after = clock.instant();
        Reading<NodeBasics> basics = Reading.of(result, exited -> new Read<>(parse(exited, before, after)));
        if (basics instanceof Read<NodeBasics> read && !read.value().facts().hasRole(OpenVStorage.BACKEND)) {
            return withMounts(target, vpools, read.value());
        }
        return basics;
    }

    private Reading<NodeBasics> withMounts(Target target, List<VPool> vpools, NodeBasics basics) {
        Map<String, MountStatus> mounts = new TreeMap<>();
        UnreadableProbes probes = new UnreadableProbes();
        for (VPool vpool : vpools) {
            String script = Sections.PRELUDE + runner.probeTimeouts().scaleLimits("section mount timeout -s KILL 10 ")
                    + CommandLine.build("mountpoint", vpool.mount()) + "\n" + Sections.END;
            CommandResult result = runner.runProbe(
                    target,
                    Command.readOnly(CommandLabel.build("mount", vpool.name()), script, MOUNT_DEADLINE)
                            .describedAs("Check the mount of " + vpool.name()));
            if (result instanceof TimedOut) {
                mounts.put(vpool.name(), MountStatus.STALE);
            } else if (result instanceof Exited exited) {
                Optional<MountStatus> mount = probes.read(
                        vpool.mount(),
                        () -> NodeProbe.mount(Sections.read(WHAT, exited).get(WHAT, "mount")));
                mounts.put(vpool.name(), mount.orElse(MountStatus.UNKNOWN));
            } else {
                return new Reading.NotRead<>(Reading.endingText(result), result);
            }
        }
        NodeFacts facts = basics.facts();
        return new Read<>(
                new NodeBasics(facts.with(mounts, facts.framework(), probes), basics.daemons(), basics.disks()));
    }

    static String script() {
        return NodeProbe.SCRIPT + Daemons.script() + DISKS + Sections.END;
    }

    private static NodeBasics parse(Exited exited, Instant before, Instant after) {
        Sections sections = Sections.read(WHAT, exited);
        NodeFacts facts = NodeProbe.facts(exited, before, after);
        UnreadableProbes probes = new UnreadableProbes();
        Map<String, MountStatus> disks =
                probes.read(NodeBasics.DISKS, () -> disks(sections)).orElse(UNKNOWN_DISKS);
        return new NodeBasics(
                facts.with(facts.vpools(), facts.framework(), probes), Daemons.read(sections, exited), disks);
    }

    /** A missing directory means that the node has no ALBA disks. Any other failure of {@code ls} throws. */
    private static Map<String, MountStatus> disks(Sections sections) {
        Section list = sections.get(WHAT, "disks");
        if (!list.ok() && !list.text().contains("No such file or directory")) {
            throw new UnreadableOutputException(
                    "ls /mnt/alba-asd", list.text(), "a list, but it ended with " + list.code());
        }
        Map<String, MountStatus> disks = new TreeMap<>();
        for (Section disk : sections.every("disk")) {
            // the script takes a warning of ls for the name of a disk
            if (!OutputLines.isNoise(disk.firstLine())) {
                disks.put(disk.lines().get(0), NodeProbe.mount(disk));
            }
        }
        return disks;
    }
}
