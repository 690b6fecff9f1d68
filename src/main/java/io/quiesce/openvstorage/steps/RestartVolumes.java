package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.openvstorage.Flush;
import io.quiesce.openvstorage.HealthLook;
import io.quiesce.openvstorage.NodeFacts;
import io.quiesce.openvstorage.Volume;
import io.quiesce.openvstorage.VolumeState;
import io.quiesce.openvstorage.Volumes;
import io.quiesce.openvstorage.Volumes.Access;
import io.quiesce.openvstorage.Volumes.Seen;
import io.quiesce.plan.Naming;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import io.quiesce.work.StepRefused;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * A volumedriver that starts before its backend tries each volume once and then leaves it stopped. The step asks only
 * one node per vPool, because that node forwards each request to the volume's owner.
 */
@Described(
        name = "Restart volumes",
        text = "The step starts the volumes that nobody runs, such as after a volumedriver that was up before its "
                + "backend. It uses no force, so no data is lost. It acts only if a person has just chosen it. "
                + "The next look shows the result.",
        destructive = true,
        refusesOnly = true)
@Component
final class RestartVolumes implements Step {

    /** The choice at <i>Resolve services</i> that requests this step. */
    static final String CHOICE = "restart-volumes";

    private static final int NAMED = 5;

    private final Transcript transcript;
    private final Leases leases;
    private final Inventory inventory;
    private final AsBefore asBefore;
    private final FanOut fanOut;
    private final Clock clock;

    RestartVolumes(
            Transcript transcript, Leases leases, Inventory inventory, AsBefore asBefore, FanOut fanOut, Clock clock) {
        this.transcript = transcript;
        this.leases = leases;
        this.inventory = inventory;
        this.asBefore = asBefore;
        this.fanOut = fanOut;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String rootId = assignment.rootId();
        mustBeChosen(assignment);
        Lease lease = leases.ofRun(rootId);
        Cluster cluster = inventory.require(lease.cluster());
        Volumes volumes = new Volumes(assignment.runner());
        Set<String> open = new TreeSet<>();
        cluster.vpools().forEach(vpool -> open.add(vpool.name()));
        List<String> said = new ArrayList<>();
        asks(cluster, assignment).forEach((target, served) -> {
            List<Access> pools =
                    served.stream().filter(pool -> open.contains(pool.vpool())).toList();
            if (pools.isEmpty()) {
                return;
            }
            Reading<Seen> reading =
                    Reading.readable(() -> volumes.restart(target, pools, ids(asBefore.of(lease), pools)));
            reading.asOptional().ifPresent(seen -> {
                open.removeAll(seen.listed());
                said.addAll(told(seen));
            });
            if (reading instanceof Reading.NotRead<Seen> failed) {
                said.add(target.node() + ": whether volumes were restarted is not known: " + failed.why());
            }
        });
        open.forEach(vpool -> said.add(vpool + ": no node could restart its volumes"));
        said.forEach(text -> transcript.note(rootId, text));
        return Outcome.done();
    }

    private void mustBeChosen(Assignment assignment) {
        boolean chosen = transcript.lastDecisions(assignment.rootId(), 1).stream()
                .anyMatch(decision -> decision.choice().equals(CHOICE));
        if (!chosen) {
            throw new StepRefused(new Failure(
                    assignment.step(),
                    "",
                    "",
                    "",
                    "Nobody has just chosen '%s'.".formatted(CHOICE),
                    "The volumes stay as they are.",
                    List.of()));
        }
    }

    private Map<Target, List<Access>> asks(Cluster cluster, Assignment assignment) {
        HealthLook look = new HealthLook(assignment.runner(), clock);
        List<Target> targets = cluster.nodes().stream()
                .map(node -> new Target(cluster.name(), node.name()))
                .toList();
        Map<Target, NodeFacts> nodes = new TreeMap<>();
        fanOut.over(targets, look::facts)
                .forEach((target, reading) -> reading.asOptional().ifPresent(facts -> nodes.put(target, facts)));
        return Flush.asks(nodes, cluster.vpools());
    }

    /** Returns the ids of the volumes in these vPools that already did not run before the shutdown. */
    static Set<String> ids(Set<String> known, List<Access> pools) {
        return pools.stream()
                .flatMap(pool -> known.stream()
                        .filter(key -> key.startsWith(pool.vpool() + "/"))
                        .map(key -> key.substring(pool.vpool().length() + 1)))
                .collect(Collectors.toSet());
    }

    /** Describes the results of the restart, in one sentence per vPool and result. */
    static List<String> told(Seen seen) {
        Map<String, List<String>> ids = new TreeMap<>();
        for (Volume volume : seen.volumes()) {
            String what = volume.state() == VolumeState.PRESENT
                    ? "restarted"
                    : "not restarted (%s)"
                            .formatted(volume.why().orElse(volume.state().word()));
            ids.computeIfAbsent(volume.vpool() + ": volumes " + what + ": ", key -> new ArrayList<>())
                    .add(volume.id());
        }
        List<String> said = new ArrayList<>();
        ids.forEach((what, volumes) -> said.add(what + Naming.some(volumes, NAMED)));
        seen.listed().stream()
                .filter(vpool -> seen.volumes().stream()
                        .noneMatch(volume -> volume.vpool().equals(vpool)))
                .sorted()
                .forEach(vpool -> said.add(vpool + ": no volume was stopped"));
        return said;
    }
}
