package io.quiesce.steps.machines;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.remote.power.PowerState;
import io.quiesce.run.gate.CommandGate;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Sighting;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Probes hosts during a power failure, and remembers what this engine has seen. A boot is dated by the host's uptime,
 * so neither the host's clock nor an earlier probe is needed. Thread-safe.
 */
@Sends(value = "cat /proc/uptime", source = "Linux, proc(5)", seen = "6.1")
@Component
public final class HostWatch {

    /** The step name in the transcript. {@code NO_RUN} serves as the run id until a shutdown has started. */
    private static final String STEP = "Power failure";

    private static final String NO_RUN = "power-failure";

    private static final Command UPTIME = Command.readOnly(
                    "time-since-boot", "cat /proc/uptime", Duration.ofSeconds(10))
            .describedAs("Read the uptime");
    private static final Pattern SECONDS = Pattern.compile("(?m)^(\\d{1,10})\\.(\\d\\d) [\\d.]+$");

    /** The tolerance for comparing boot times, which vary with the latency of the probe. */
    private static final Duration SAME_BOOT = Duration.ofSeconds(15);

    /**
     * What to probe.
     *
     * @param needsAll if false, the rest of a cluster is not probed if its first host has been up since {@code since}
     * @param since when the failure or its shutdown began. What was seen earlier is not carried over
     * @param bmcs the hosts whose BMC is asked although they answer
     * @param bootRequests when Quiesce last rebooted or switched on each host
     */
    public record Scope(
            List<Cluster> clusters,
            boolean backendToo,
            boolean needsAll,
            Instant since,
            List<Target> bmcs,
            Map<Target, Instant> bootRequests) {}

    private record Probed(Instant at, Map<Target, WatchedHost> hosts) {
        static final Probed NEVER = new Probed(Instant.EPOCH, Map.of());
    }

    private final Map<String, Probed> probed = new ConcurrentHashMap<>();

    /** The boots with a known cause, which therefore do not suggest that the power is back. */
    private final Map<Target, Instant> explainedBoots = new ConcurrentHashMap<>();

    private final Instant since;
    private final ShutdownNodes nodes;
    private final PresenceProbe presence;
    private final OpenChanges changes;
    private final Transcript transcript;
    private final CommandRunner wire;
    private final FanOut everywhere;
    private final Clock clock;
    private final ClusterLocks locks;

    HostWatch(
            ShutdownNodes nodes,
            PresenceProbe presence,
            OpenChanges changes,
            Transcript transcript,
            CommandRunner wire,
            @Qualifier("everywhere") FanOut everywhere,
            Clock clock,
            ClusterLocks locks) {
        this.nodes = nodes;
        this.presence = presence;
        this.changes = changes;
        this.transcript = transcript;
        this.wire = wire;
        this.everywhere = everywhere;
        this.clock = clock;
        this.since = clock.instant();
        this.locks = locks;
    }

    /** Returns when this engine was started. */
    public Instant since() {
        return since;
    }

    /** @param name a cluster or site */
    public List<WatchedHost> lastSeen(String name) {
        return List.copyOf(probed.getOrDefault(name, Probed.NEVER).hosts().values());
    }

    public boolean isOlderThan(String name, Duration age) {
        return !clock.instant()
                .isBefore(probed.getOrDefault(name, Probed.NEVER).at().plus(age));
    }

    /** Probes outside any step, and records that in the transcript of the run. */
    public void probe(String name, Scope scope, Optional<String> run, String person) {
        CommandRunner runner = runner(run.orElse(NO_RUN), person);
        Set<Target> going = new LinkedHashSet<>();
        scope.clusters().forEach(cluster -> going.addAll(nodes.findTargets(cluster, scope.backendToo())));
        Set<Target> all = new LinkedHashSet<>(going);
        scope.clusters().forEach(cluster -> all.addAll(RunScope.allTargets(cluster)));
        Probed last = probed.getOrDefault(name, Probed.NEVER);
        Probed earlier = last.at().isBefore(scope.since()) ? Probed.NEVER : last;
        Map<Target, WatchedHost> hosts =
                probe(all, scope, target -> probeHost(target, going.contains(target), scope, earlier, runner));
        probed.put(name, new Probed(clock.instant(), hosts));
        if (run.filter(locks::runExists).isPresent()) {
            explainFencedHosts(hosts.values(), scope.since());
        }
    }

    /**
     * Marks a boot as explained if another host of the cluster stayed up, as after fencing. Otherwise, once the peers
     * are shut down, that one boot would suggest that the whole cluster has restarted.
     */
    private void explainFencedHosts(Collection<WatchedHost> hosts, Instant begun) {
        Set<String> stayedUp = hosts.stream()
                .filter(host -> host.goesOff() && host.isUpSince(begun))
                .map(host -> host.target().cluster())
                .collect(Collectors.toSet());
        hosts.stream()
                .filter(host -> host.hasUnexplainedBoot(begun)
                        && stayedUp.contains(host.target().cluster()))
                .forEach(host ->
                        explainedBoots.put(host.target(), host.bootedAt().orElseThrow()));
    }

    /** Whether the BMCs prove that the shutdown of these clusters has nothing to power off. */
    public boolean areProvedOff(List<Cluster> clusters, boolean backendToo) {
        List<Target> going = clusters.stream()
                .flatMap(cluster -> nodes.findTargets(cluster, backendToo).stream())
                .toList();
        return nodes.ifAllSilent(going, runner(NO_RUN, Starter.QUIESCE))
                .filter(seen -> seen.stream().allMatch(Sighting::isProvedOff))
                .isPresent();
    }

    private CommandRunner runner(String run, String person) {
        Origin origin = new Origin(run, UUID.randomUUID().toString(), STEP, person);
        return CommandGate.withoutChanges(transcript.runner(wire, origin, () -> true));
    }

    /** Reads the boot times for a step. If a cluster's first host has been up since that time, the rest are skipped. */
    public List<WatchedHost> boots(
            List<Target> hosts, Instant time, Map<Target, Instant> bootRequests, CommandRunner runner) {
        Scope scope = new Scope(List.of(), false, false, time, List.of(), bootRequests);
        return List.copyOf(probe(hosts, scope, target -> probeHost(target, true, scope, Probed.NEVER, runner))
                .values());
    }

    private Map<Target, WatchedHost> probe(Collection<Target> all, Scope scope, Function<Target, WatchedHost> probe) {
        Set<String> unclear = new HashSet<>();
        List<Target> first = all.stream()
                .filter(target -> unclear.add(target.cluster()) || scope.needsAll())
                .toList();
        Map<Target, WatchedHost> hosts = new TreeMap<>(first.isEmpty() ? Map.of() : everywhere.runOnEach(first, probe));
        hosts.values().stream()
                .filter(host -> host.isUpSince(scope.since()))
                .forEach(host -> unclear.remove(host.target().cluster()));
        List<Target> rest = all.stream()
                .filter(target -> unclear.contains(target.cluster()) && !hosts.containsKey(target))
                .toList();
        hosts.putAll(rest.isEmpty() ? Map.of() : everywhere.runOnEach(rest, probe));
        return hosts;
    }

    private WatchedHost probeHost(Target target, boolean goesOff, Scope scope, Probed earlier, CommandRunner runner) {
        Optional<WatchedHost> before = Optional.ofNullable(earlier.hosts().get(target));
        Instant askedAt = clock.instant();
        CommandResult result = runner.run(target, UPTIME);
        // more tries after a refused login would only get the account locked
        Optional<PowerState> power = before.map(WatchedHost::sighting)
                .filter(Sighting::isLockedOut)
                .flatMap(Sighting::power)
                .or(() -> Sighting.mayBeOff(result) || scope.bmcs().contains(target)
                        ? presence.powerOf(target, runner)
                        : Optional.empty());
        Sighting sighting = new Sighting(result, power);
        Optional<Instant> bootedAt = uptime(result).map(askedAt::minus);
        Duration silence = before.filter(host -> !host.answers() && !sighting.answers())
                .map(host -> host.silence().plus(Duration.between(earlier.at(), clock.instant())))
                .orElse(Duration.ZERO);
        boolean isExplained =
                bootedAt.filter(boot -> isExplained(target, boot, scope)).isPresent();
        return new WatchedHost(
                target,
                goesOff,
                sighting,
                bootedAt,
                isExplained,
                sighting.answers() && isPatching(target, runner),
                silence);
    }

    static Optional<Duration> uptime(CommandResult result) {
        return SECONDS.matcher(
                        result instanceof Exited exited && exited.ok()
                                ? exited.out().text()
                                : "")
                .results()
                .map(found -> Duration.ofMillis(Long.parseLong(found.group(1) + found.group(2) + "0")))
                .findFirst();
    }

    /**
     * Whether the boot has a known cause. A reboot or power-on by Quiesce accounts only for the first boot seen after
     * it. Requests from before this engine started are ignored, because their boot may have been missed.
     */
    private boolean isExplained(Target target, Instant boot, Scope scope) {
        Instant request = scope.bootRequests().get(target);
        if (request != null && !request.isBefore(since) && !boot.plus(SAME_BOOT).isBefore(request)) {
            explainedBoots.merge(
                    target, boot, (known, seen) -> known.plus(SAME_BOOT).isBefore(request) ? seen : known);
        }
        return Duration.between(explainedBoots.getOrDefault(target, Instant.EPOCH), boot)
                        .abs()
                        .compareTo(SAME_BOOT)
                < 0;
    }

    private boolean isPatching(Target target, CommandRunner runner) {
        return changes.findOnNodes(target.cluster(), List.of(target.node())).stream()
                .filter(change -> change.is(OpenChange.PATCH))
                .anyMatch(patch ->
                        !RunningJob.isRunning(target, patch.name(), runner).equals(new Reading.Read<>(false)));
    }
}
