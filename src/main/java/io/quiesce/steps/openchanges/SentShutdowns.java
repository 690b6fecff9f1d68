package io.quiesce.steps.openchanges;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Origin;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.RebootCommands;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.run.changes.OpenChanges;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.PresenceProbe;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * Keeps each shutdown as an open change until its node is seen off, has booted anew, or has clearly ignored it. A slow
 * node could otherwise go off under whatever a later run starts there. Thread-safe.
 */
@Component
public final class SentShutdowns {

    /** After this long, systemd forces a power-off that it has begun (JobTimeoutSec of poweroff.target). */
    static final Duration IGNORED_AFTER = Duration.ofMinutes(30);

    private static final String NAME = "power-off";
    private static final String PHRASE = "a shutdown was sent, and may still take effect";

    private final OpenChanges changes;
    private final PresenceProbe presence;

    public SentShutdowns(OpenChanges changes, FanOut fanOut, Inventory inventory) {
        this.changes = changes;
        // each caller stores its own sightings, and a status run is stricter about "off" than the probe
        this.presence = new PresenceProbe(fanOut, inventory, (target, seen) -> {});
    }

    /** The stored detail of an entry: the node's boot, and the full ids of the commands that were sent to it. */
    record SentRequests(String bootId, Set<String> commands) {

        static SentRequests of(OpenChanges.Entry entry) {
            return Json.read("a sent shutdown", entry.change().detail(), SentRequests.class);
        }
    }

    /** Opens the entry and sends the shutdown. A refusal closes it again, unless an earlier request is pending. */
    public CommandResult send(StepContext context, Target target, Command shutdown, String bootId) {
        Optional<OpenChanges.Entry> earlier =
                Optional.ofNullable(pending(target.cluster()).get(target));
        Set<String> commands = new TreeSet<>();
        earlier.ifPresent(entry -> commands.addAll(SentRequests.of(entry).commands()));
        commands.add(new Origin(context.runId(), context.workId(), context.step(), context.person())
                .actId(target.node(), shutdown.id()));
        changes.open(
                context,
                OpenChange.of(target.node(), OpenChange.SHUTDOWN, NAME, PHRASE)
                        .withDetail(Json.write(new SentRequests(bootId, commands))));
        CommandResult result = context.runner().run(target, shutdown);
        if (earlier.isEmpty() && RebootCommands.hadNoEffect(result)) {
            close(context, target);
        }
        return result;
    }

    /** Call it when the step has seen the node off, or in a new boot. */
    public void close(StepContext context, Target target) {
        changes.close(context, target.node(), OpenChange.SHUTDOWN, NAME);
    }

    /** Probes those of the nodes that have an entry, and closes the entries that are over. */
    public void refresh(StepContext context, Collection<String> nodes) {
        Map<Target, OpenChanges.Entry> pending = pending(context.lease().cluster());
        pending.keySet().removeIf(target -> !nodes.contains(target.node()));
        if (pending.isEmpty()) {
            return;
        }
        presence.ask(pending.keySet(), context.runner()).forEach((target, seen) -> {
            if (seen.isDown()
                    || (seen.answers() && isOver(context, target, Objects.requireNonNull(pending.get(target))))) {
                close(context, target);
            }
        });
    }

    private Map<Target, OpenChanges.Entry> pending(String cluster) {
        Map<Target, OpenChanges.Entry> pending = new TreeMap<>();
        changes.entries(cluster).stream()
                .filter(entry -> entry.change().is(OpenChange.SHUTDOWN))
                .forEach(entry -> pending.put(new Target(cluster, entry.change().node()), entry));
        return pending;
    }

    private static boolean isOver(StepContext context, Target target, OpenChanges.Entry entry) {
        Boot boot = Boot.read(target, context.runner()).asOptional().orElse(null);
        if (boot == null) {
            return false;
        }
        SentRequests sent = SentRequests.of(entry);
        if (!boot.id().isEmpty() && !sent.bootId().isEmpty() && !boot.id().equals(sent.bootId())) {
            return true;
        }
        return entry.since().plus(IGNORED_AFTER).isBefore(context.now())
                && !boot.isStopping()
                && sent.commands().stream().allMatch(id -> RunningJob.runs(target, id, context.runner())
                        .equals(new Reading.Read<>(false)));
    }
}
