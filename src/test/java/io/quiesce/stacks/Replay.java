package io.quiesce.stacks;

import io.quiesce.core.api.SupportBundle;
import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledRun;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.health.Versions;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.Daemons;
import io.quiesce.stacks.openvstorage.node.FrameworkProbe;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.RabbitMq;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.probes.GroupPrograms;
import io.quiesce.stacks.vxvm.probes.MemberProbe;
import io.quiesce.stacks.vxvm.probes.OpenVolumes;
import io.quiesce.stacks.vxvm.probes.RecoveredBlocks;
import io.quiesce.stacks.vxvm.probes.StartProbe;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/** Sends the outputs of a support bundle through the probes that asked for them. */
public final class Replay {

    private static final Target NODE = new Target("cluster", "node");
    private static final VPool VPOOL = new VPool("vpool", "/mnt/vpool", "vpool.json");

    private static final Class<?> OPEN_ANSWERS =
            ClassUtils.resolveClassName(OpenVolumes.class.getPackageName() + ".OpenAnswers", null);

    /** An empty stack is that of a cluster that has left the inventory. */
    private static final Set<String> STACKS = Set.of("vxvm", "open-vstorage", "");

    /** Probes with sections that all stacks share. */
    private static final Set<String> SHARED = Set.of("look-at-host", "host-tools");

    /** A probe that tolerates an unreadable part keeps the message of {@link UnreadableOutputException} in its result. */
    private static final Pattern TOLERATED = Pattern.compile("(?s)[^\\[{=]{0,100} printed '.*?', expected [^\\]}]*");

    private static final Pattern PROC_MOUNTS_ROW = Pattern.compile(
            "(?m)^(?<bar>\\|?)(?<source>\\S*) (?<point>/\\S*) (?<type>\\S+) (?<options>r[ow]\\S*) \\d+ \\d+$");

    /** By label, or by the verb that begins a label. */
    private static final Map<String, Function<Replay, Object>> PROBES = new LinkedHashMap<>();

    static {
        PROBES.put("member-look", replay -> new MemberProbe(replay.host()).read(NODE));
        PROBES.put("cluster-start", replay -> new StartProbe(replay.host()).read(NODE));
        PROBES.put("membership", replay -> new MemberProbe(replay.host()).membership(NODE));
        PROBES.put("service-groups", replay -> new MemberProbe(replay.host()).groups(NODE));
        PROBES.put("time-since-boot", replay -> new MemberProbe(replay.host()).hasBeenUpFor(NODE, Duration.ZERO));
        PROBES.put("open-volumes", replay -> new OpenVolumes(replay.host()).read(NODE, group -> false));
        PROBES.put("recovered-blocks", replay -> new RecoveredBlocks(replay.host()).read(NODE));
        PROBES.put("mounts", replay -> new Mounts(replay.host()).isMounted(NODE, "/"));
        PROBES.put(
                "group-programs",
                replay -> replay.sections("programs").stream()
                        .filter(Section::ok)
                        .map(section -> call(GroupPrograms.class, "parse", section.lines()))
                        .toList());
        PROBES.put("node-look", replay -> new NodeProbe(replay.host(), Clock.systemUTC()).read(NODE));
        PROBES.put("health-look", replay -> new NodeExaminer(replay.host(), Clock.systemUTC()).basics(NODE, List.of()));
        PROBES.put(
                "framework-look",
                replay -> replay.sections("cluster").stream()
                        .filter(section -> section.ok() && section.lines().size() > 1)
                        .map(section -> call(FrameworkProbe.class, "peers", section.firstLine(), section.lines()))
                        .toList());
        PROBES.put(
                "arakoon-members",
                replay -> call(
                        Arakoon.class,
                        "members",
                        replay.answer,
                        replay.sections("member").stream().map(Section::text).toList()));
        PROBES.put(
                "mount",
                replay ->
                        replay.sections("mount").stream().map(NodeProbe::mount).toList());
        PROBES.put(
                "uptime",
                replay -> replay.sections("up").stream().map(NodeProbe::uptime).toList());
        PROBES.put(
                "status",
                replay -> replay.sections("status").stream()
                        .map(section -> call(Daemons.class, "status", replay.service(), section, replay.answer))
                        .toList());
        PROBES.put("rabbitmq-status", replay -> new RabbitMq(replay.host()).status(NODE));
        PROBES.put("rabbitmq-queues", replay -> new Queues(replay.host()).sample(NODE));
        PROBES.put("volumes", replay -> new Volumes(replay.host()).list(NODE, List.of(VPoolAccess.of(VPOOL, "id"))));
        PROBES.put("vpool-probe", replay -> new VPoolProbe(replay.host()).probe(NODE, VPOOL, "run"));
        PROBES.put("vpool-remove", replay -> new VPoolProbe(replay.host()).remove(NODE, VPOOL, "run"));
        PROBES.put("vm-list", replay -> new VirtualMachines(replay.host()).list(NODE));
        PROBES.put("vm-shutdown", replay -> new VirtualMachines(replay.host()).askToStop(NODE, "guest"));
        PROBES.put("vm-destroy", replay -> new VirtualMachines(replay.host()).destroy(NODE, "guest"));
        PROBES.put("vm-start", replay -> new VirtualMachines(replay.host()).start(NODE, "guest"));
        PROBES.put("versions", replay -> new Versions(replay.host()).read(NODE));
        PROBES.put("logs", replay -> replay.sections("log").size());
        PROBES.put("last-lines", replay -> replay.sections("log").size());
    }

    private final BundledCommand command;
    private final Exited answer;

    private Replay(BundledCommand command, String out) {
        this.command = command;
        this.answer = new Exited(command.exit(), Output.of(withMountInfo(out)), Output.of(command.err()));
    }

    /** Releases up to 1.2.0 read {@code /proc/mounts}, which lacks the ids and the root of each mount. */
    private static String withMountInfo(String out) {
        return PROC_MOUNTS_ROW.matcher(out).replaceAll("${bar}2 1 0:0 / ${point} rw - ${type} ${source} ${options}");
    }

    /** Returns a line for each output that a parser refuses, and for each probe that has no replay. */
    public static List<String> refusals(SupportBundle bundle) {
        return answered(bundle).stream()
                .flatMap(command -> refusals(command)
                        .map(why -> "command %d (%s on %s): %s"
                                .formatted(command.no(), command.label(), command.node(), why)))
                .toList();
    }

    private static Stream<String> refusals(BundledCommand command) {
        // Veritas has a change with the verb of Open vStorage's probe
        if (command.label().startsWith("mount") && !command.kind().equals("read")) {
            return Stream.empty();
        }
        if (!knows(command.label())) {
            boolean isProbe = command.kind().equals("read") && command.out().endsWith("@end 0\n");
            return isProbe && !SHARED.contains(command.label())
                    ? Stream.of("this probe has no replay")
                    : Stream.empty();
        }
        try {
            Object result = parse(command, command.out());
            List<String> refused = TOLERATED
                    .matcher(String.valueOf(result))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            Stream<String> failed =
                    failedSideProbes(result).filter(TOLERATED.asPredicate().negate());
            return Stream.of(refused.stream(), failed, new Replay(command, command.out()).ignoredSections())
                    .flatMap(Function.identity());
        } catch (UnreadableOutputException unreadable) {
            return Stream.of(unreadable.getMessage());
        }
    }

    /** These reasons need not come from an {@link UnreadableOutputException}. */
    private static Stream<String> failedSideProbes(Object result) {
        if (result instanceof Reading.Read<?> read) {
            return failedSideProbes(read.value());
        }
        if (result instanceof Map<?, ?> map) {
            return map.values().stream().flatMap(Replay::failedSideProbes);
        }
        if (result instanceof MemberState state && state.standing() == MemberState.PaxosStanding.UNREADABLE) {
            return Stream.of("Arakoon " + state.trouble());
        }
        if (result instanceof MachineListing listing && listing.nfsClients() instanceof Reading.NotRead<?> failed) {
            return Stream.of(failed.why());
        }
        return result instanceof Member member ? member.unread().stream() : Stream.empty();
    }

    /** The parsers of these sections return nothing for an unknown form, and keep no reason. */
    private Stream<String> ignoredSections() {
        Stream<Section> ignored = switch (command.label()) {
            case "node-look", "health-look", "uptime" ->
                sections("up").stream().filter(up -> NodeProbe.uptime(up).isEmpty());
            case "open-volumes" ->
                sections("primary").stream()
                        .filter(primary ->
                                call(OPEN_ANSWERS, "primary", primary).equals(""));
            default -> Stream.empty();
        };
        return ignored.filter(Section::ok)
                .map(section -> "the section %s was ignored: %s".formatted(section.name(), section.text()));
    }

    /** The commands of the two stacks whose output has reached a parser. */
    static List<BundledCommand> answered(SupportBundle bundle) {
        Set<String> ofOtherStacks = bundle.runs().stream()
                .filter(run -> !STACKS.contains(run.stack()))
                .map(BundledRun::id)
                .collect(Collectors.toSet());
        return bundle.commands().stream()
                .filter(command -> "exited".equals(command.outcome())
                        && !command.truncated()
                        && !ofOtherStacks.contains(command.run()))
                .toList();
    }

    static boolean knows(String label) {
        return probe(label).isPresent();
    }

    static Object parse(BundledCommand command, String out) {
        return probe(command.label()).orElseThrow().apply(new Replay(command, out));
    }

    private static Optional<Function<Replay, Object>> probe(String label) {
        return Optional.ofNullable(PROBES.get(label.replaceFirst("^(volumes|mount|status)-.*", "$1")));
    }

    private CommandRunner host() {
        return ScriptedRunner.answering(answer);
    }

    private List<Section> sections(String name) {
        return Sections.read(command.label(), answer).every(name);
    }

    private String service() {
        return command.line().replaceFirst("(?s).*service '?([^\\s']+)'? status.*", "$1");
    }

    /** Calls a parser directly where its probe hides a refusal, or needs facts that a bundle may lack. */
    private static Object call(Class<?> type, String parser, Object... arguments) {
        return ReflectionTestUtils.invokeMethod(type, parser, arguments);
    }
}
