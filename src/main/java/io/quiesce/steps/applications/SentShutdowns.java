package io.quiesce.steps.applications;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Inventory;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.Reboot;
import io.quiesce.remote.hosts.RebootCommands;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.PresenceProbe;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Keeps each request to power off or to reboot as an open change until its node is seen off, has booted anew, or has
 * clearly ignored it. A slow node could otherwise go down under whatever a later run starts there. Thread-safe.
 */
@Component
public final class SentShutdowns {

    /**
     * After this long, systemd forces a shutdown that it has begun (JobTimeoutSec of poweroff.target and
     * reboot.target).
     */
    static final Duration IGNORED_AFTER = Duration.ofMinutes(30);

    private final PresenceProbe presence;

    public SentShutdowns(FanOut fanOut, Inventory inventory) {
        // no listener: callers store node states themselves, and a status run is stricter about "off" than the probe
        this.presence = new PresenceProbe(fanOut, inventory, (target, seen) -> {});
    }

    /** The stored detail of an entry: the node's boot, and the full ids of the commands that were sent to it. */
    record SentRequests(String bootId, Set<String> commands) {

        static SentRequests of(OpenChanges.Entry entry) {
            return Json.read("a sent shutdown", entry.change().detail(), SentRequests.class);
        }

        boolean precede(Boot boot) {
            return !boot.id().isEmpty() && !bootId.isEmpty() && !boot.id().equals(bootId);
        }
    }

    static Finding warning(OpenChange change) {
        OpenChangeCode code = change.is(OpenChange.REBOOT) ? OpenChangeCode.REBOOT_SENT : OpenChangeCode.SHUTDOWN_SENT;
        return Finding.needsConsent(change.node(), code, IGNORED_AFTER.toMinutes());
    }

    /** Opens the entry and sends the request. A refusal closes it again, unless an earlier request is pending. */
    public static CommandResult send(Run run, Target target, Command request, String bootId) {
        boolean isReboot = Reboot.isRequest(request);
        OpenChange change = isReboot ? reboot(target) : powerOff(target);
        Set<String> commands = pendingOn(run, target).stream()
                .filter(entry -> entry.change().is(change.kind()))
                .flatMap(entry -> SentRequests.of(entry).commands().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        boolean isNew = commands.add(run.jobId(target, request));
        // resending a reboot under the same id only polls the first job, which may report a late refusal
        boolean isPoll = isReboot && !isNew;
        if (!isPoll) {
            run.openChanges().open(change.withDetail(Json.write(new SentRequests(bootId, commands))));
        }
        CommandResult result = run.runner().run(target, request);
        boolean isFirstResult = isNew || (isPoll && result instanceof CommandResult.Exited);
        if (commands.size() == 1 && isFirstResult && RebootCommands.hadNoEffect(result)) {
            run.openChanges().close(change);
        }
        return result;
    }

    /** Call it when the step has shut the node down, and has seen it off. */
    public static void close(Run run, Target target) {
        run.openChanges().close(powerOff(target));
        run.openChanges().close(reboot(target));
    }

    /** Closes the requests that the node got before this boot. */
    public static void closeEarlierBoots(Run run, Target target, Boot boot) {
        pendingOn(run, target).stream()
                .filter(entry -> SentRequests.of(entry).precede(boot))
                .forEach(entry -> run.openChanges().close(entry.change()));
    }

    /** Probes those of the nodes that have an entry, and closes the entries that are over. */
    public void refresh(Run run, Collection<String> nodes) {
        Map<Target, List<OpenChanges.Entry>> pending = pending(run);
        pending.keySet().removeIf(target -> !nodes.contains(target.node()));
        if (pending.isEmpty()) {
            return;
        }
        presence.ask(pending.keySet(), run.runner()).forEach((target, seen) -> {
            for (OpenChanges.Entry entry : Objects.requireNonNull(pending.get(target))) {
                // silence is what a power-off should lead to, but it does not prove a reboot
                boolean isOff = entry.change().is(OpenChange.REBOOT) ? seen.isProvedOff() : seen.isDown();
                if (isOff || (seen.answers() && isOver(run, target, entry))) {
                    run.openChanges().close(entry.change());
                }
            }
        });
    }

    private static OpenChange powerOff(Target target) {
        return OpenChange.of(
                target.node(), OpenChange.SHUTDOWN, "power-off", "a shutdown was sent, and may still take effect");
    }

    private static OpenChange reboot(Target target) {
        return OpenChange.of(
                target.node(), OpenChange.REBOOT, "reboot", "a reboot was sent, and may still take effect");
    }

    private static List<OpenChanges.Entry> pendingOn(Run run, Target target) {
        return run.openChanges().entriesOn(target).stream()
                .filter(entry -> entry.change().mayTakeNodeDown())
                .toList();
    }

    private static Map<Target, List<OpenChanges.Entry>> pending(Run run) {
        return run.openChanges().entries().stream()
                .filter(entry -> entry.change().mayTakeNodeDown())
                .collect(Collectors.groupingBy(
                        entry -> new Target(run.clusterName(), entry.change().node()),
                        TreeMap::new,
                        Collectors.toList()));
    }

    private static boolean isOver(Run run, Target target, OpenChanges.Entry entry) {
        Boot boot = Boot.read(target, run.runner()).asOptional().orElse(null);
        if (boot == null) {
            return false;
        }
        SentRequests sent = SentRequests.of(entry);
        if (sent.precede(boot)) {
            return true;
        }
        return entry.since().plus(IGNORED_AFTER).isBefore(run.now())
                && !boot.isStopping()
                && sent.commands().stream()
                        .allMatch(id ->
                                RunningJob.isRunning(target, id, run.runner()).equals(new Reading.Read<>(false)));
    }
}
