package io.quiesce.steps.finalcheck;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Sighting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

@Described(
        name = "Check hosts",
        keywords = {"status", "state"},
        text = "For a status runbook. Finds out which hosts answer, all at the same time. An unreachable host counts"
                + " as off only if its BMC says so, or if a run shut it down. Later checks do not wait for"
                + " unreachable hosts. A host with a needed line is also asked whether it needs a reboot.",
        parts = RestartRemedy.class,
        inputs = {
            @Described.Input(
                    name = "serving",
                    label = "Data hosts",
                    text = "If all of these are off, the cluster is down: all, a role, or names and roles separated"
                            + " by commas.",
                    kind = InputKind.NODES,
                    defaultValue = "all"),
            @Described.Input(
                    name = "startNode",
                    label = "Runbook for one host",
                    group = "Remedy",
                    text = "The id of the runbook that the pages offer if one host is down. Empty: the restart.",
                    kind = InputKind.TEXT,
                    pattern = RestartRemedy.RUNBOOK,
                    message = RestartRemedy.NO_RUNBOOK)
        },
        sets = @Described.Sets(name = "hostsAnswer", text = "true if at least one data host answers"),
        raisesStepFailed = false)
@Component
final class CheckHosts implements Step {

    private final PresenceProbe probe;
    private final SeenNodes seen;
    private final OpenChangeProbe openChanges;

    CheckHosts(
            @Qualifier("everywhere") FanOut everywhere,
            Inventory inventory,
            SeenNodes seen,
            OpenChangeProbe openChanges) {
        this.openChanges = openChanges;
        // no listener: this step stores the states itself, because it is stricter about "off" than the probe
        this.probe = new PresenceProbe(everywhere, inventory, (target, presence) -> {});
        this.seen = seen;
    }

    @Override
    public Outcome run(Run run) {
        Cluster cluster = run.cluster();
        Set<String> shutDown = seen.findShutDown(cluster.name());
        List<String> serving = RunScope.of(run).selectedNodes(run.inputs().getOrDefault("serving", ""));
        Remedy restart = new Remedy(RestartRemedy.runbookId(run), null);
        // a host that went off with its cluster returns with it
        boolean awaitsRestart = run.openChanges().onNodes(List.copyOf(shutDown)).stream()
                .anyMatch(change -> restart.equals(change.remedy()));
        HostResults hosts = new HostResults(
                cluster.name(),
                sightings(run),
                shutDown,
                serving.isEmpty() ? cluster.nodeNames() : serving,
                restart.runbook(),
                awaitsRestart ? "" : run.inputs().getOrDefault("startNode", ""));
        // Answering hosts were stored when they answered. Storing them again could overwrite a shutdown that another
        // run has recorded since.
        Stream.concat(hosts.off().stream(), hosts.silent().stream())
                .forEach(host -> seen.saw(new Target(cluster.name(), host), hosts.presence(host)));
        AbsentHosts.save(run, hosts.off(), hosts.silent());
        if (hosts.isShutDownAsPlanned()) {
            AbsentHosts.saveShutDown(run, hosts.off());
        }
        run.memory().checks().save(hosts.all(), run.now());
        openChanges.refresh(run, AbsentHosts.answering(run));
        RebootCensus.take(run, AbsentHosts.answering(run));
        return Outcome.done(Map.of("hostsAnswer", hosts.anyServingHostAnswers()));
    }

    /** Probes all hosts, and retries where an open connection failed. The first command after a reboot does that. */
    private Map<String, Sighting> sightings(Run run) {
        Map<Target, Sighting> first = probe.ask(RunScope.allTargets(run.cluster()), run.runner());
        Map<String, Sighting> sightings = new HashMap<>();
        first.forEach((target, sighting) -> sightings.put(target.node(), sighting));
        List<Target> cutOff = first.entrySet().stream()
                .filter(host -> !host.getValue().answers() && !(host.getValue().probe() instanceof NotStarted))
                .map(Map.Entry::getKey)
                .toList();
        if (!cutOff.isEmpty()) {
            probe.ask(cutOff, run.runner()).forEach((target, sighting) -> sightings.put(target.node(), sighting));
        }
        return sightings;
    }
}
