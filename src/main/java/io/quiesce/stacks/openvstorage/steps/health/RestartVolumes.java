package io.quiesce.stacks.openvstorage.steps.health;

import static io.quiesce.steps.support.StepFailureReason.NOT_CONFIRMED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.steps.state.RestartScope;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * A volumedriver that starts before its backend tries each volume once and then leaves it stopped. The step asks only
 * one node per vPool, because that node forwards each request to the volume's owner.
 */
@Described(
        name = "Restart volumes",
        text = "Starts the volumes that are not running on any node, for example because a volumedriver started"
                + " before its backend. It uses no force, so no data is lost. It runs only if a person has just"
                + " chosen it. The next check shows the result.",
        changes = NodeScope.CLUSTER,
        refusesOnly = true)
@Component
record RestartVolumes(RestartScope scope) implements Step {

    /** The choice at <i>Resolve services</i> that requests this step. */
    static final String CHOICE = "restart-volumes";

    private static final int NAMED = 5;

    @Override
    public Outcome run(Run run) {
        mustBeChosen(run);
        restart(run).forEach(run::note);
        return Outcome.done();
    }

    /** Tries one node after the other until each vPool is done. Returns notes about the results. */
    private List<String> restart(Run run) {
        Cluster cluster = run.cluster();
        Volumes volumes = new Volumes(run.runner());
        Set<String> toDo = new TreeSet<>();
        cluster.vpools().forEach(vpool -> toDo.add(vpool.name()));
        List<String> notes = new ArrayList<>();
        poolsByNode(cluster, run).forEach((target, served) -> {
            List<VPoolAccess> pools =
                    served.stream().filter(pool -> toDo.contains(pool.vpool())).toList();
            if (pools.isEmpty()) {
                return;
            }
            Reading<VolumeReport> reading = Reading.readable(
                    () -> volumes.restart(target, pools, idsStoppedBefore(scope.oldProblems(run), pools)));
            if (reading instanceof Reading.Read<VolumeReport> read) {
                toDo.removeAll(read.value().listed());
                notes.addAll(resultNotes(read.value()));
            } else if (reading instanceof Reading.NotRead<VolumeReport> failed) {
                notes.add(target.node() + ": the result of the volume restart is unknown: " + failed.why());
            }
        });
        toDo.forEach(vpool -> notes.add(vpool + ": no node could restart its volumes"));
        return notes;
    }

    private void mustBeChosen(Run run) {
        boolean chosen = run.decisions()
                .findLatest(decision ->
                        decision.choice().equals(CHOICE) || decision.question() == Question.RESOLVE_SERVICES)
                .filter(decision -> decision.is(CHOICE))
                .isPresent();
        if (!chosen) {
            throw new StepRefusedException(
                    Failure.of(NOT_CONFIRMED, run.step(), "The last answer was not '%s'.".formatted(CHOICE))
                            .withSkipMeaning("The volumes stay as they are."));
        }
    }

    private Map<Target, List<VPoolAccess>> poolsByNode(Cluster cluster, Run run) {
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        Map<Target, NodeFacts> nodes = new TreeMap<>();
        run.nodes(OpenVStorage.targets(cluster))
                .ask(examiner::facts)
                .forEach((target, reading) -> reading.asOptional().ifPresent(facts -> nodes.put(target, facts)));
        return Flush.accessesByNode(nodes, cluster.vpools());
    }

    /** Returns the ids of the volumes in these vPools that already did not run before the shutdown. */
    static Set<String> idsStoppedBefore(Set<String> oldProblems, List<VPoolAccess> pools) {
        Set<String> ids = new HashSet<>();
        for (VPoolAccess pool : pools) {
            String prefix = pool.vpool() + "/";
            oldProblems.stream()
                    .filter(key -> key.startsWith(prefix))
                    .forEach(key -> ids.add(key.substring(prefix.length())));
        }
        return ids;
    }

    /** Describes the results of the restart, in one sentence per vPool and result. */
    static List<String> resultNotes(VolumeReport report) {
        Map<String, List<String>> ids = new TreeMap<>();
        for (Volume volume : report.volumes()) {
            String what = volume.state() == VolumeState.PRESENT
                    ? "restarted"
                    : "not restarted (%s)"
                            .formatted(volume.why().orElse(volume.state().word()));
            ids.computeIfAbsent(volume.vpool() + ": volumes " + what + ": ", key -> new ArrayList<>())
                    .add(volume.id());
        }
        List<String> notes = new ArrayList<>();
        ids.forEach((what, volumes) -> notes.add(what + Naming.firstFew(volumes, NAMED)));
        report.listed().stream()
                .filter(vpool -> report.volumes().stream()
                        .noneMatch(volume -> volume.vpool().equals(vpool)))
                .sorted()
                .forEach(vpool -> notes.add(vpool + ": no volume was stopped"));
        return notes;
    }
}
