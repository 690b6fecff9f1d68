package io.quiesce.simulation;

import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The site campus: plain hosts that depend on Ceph, Open vStorage and Veritas.  */
final class SiteModel implements Model {

    static final String TIER_WORKS = "an earlier tier still works";

    private final ScriptedCluster site;
    private final HostsModel clients;
    private final List<Model> parts;

    SiteModel(Clock clock) {
        site = new ScriptedCluster("campus", clock);
        clients = new HostsModel(clock, Subject.HOSTS.usualShape());
        parts = List.of(
                clients,
                new CephModel(clock, false),
                new OpenVStorageModel(clock, Subject.OVS.usualShape()),
                VeritasModel.underVcs(clock, Subject.VCS.usualShape()));
    }

    @Override
    public ScriptedCluster hosts() {
        return site;
    }

    @Override
    public List<ScriptedCluster> clusters() {
        return parts.stream().map(Model::hosts).toList();
    }

    @Override
    public List<Exercise> exercises() {
        return List.of(new Exercise(
                "shutdown",
                "site-shutdown",
                Map.of("powerOffBackend", true),
                () -> parts.stream()
                        .flatMap(part -> part.exercises().stream())
                        .filter(exercise -> exercise.name().equals("shutdown"))
                        .forEach(exercise -> exercise.arrange().run())));
    }

    @Override
    public List<Hazard> needs(List<String> going) {
        return partOf(going.get(0)).needs(going);
    }

    /** A host that somebody switches on again after its shutdown is not the site's fault. */
    @Override
    public List<Hazard> losses(String node) {
        List<Hazard> losses = new ArrayList<>(partOf(node).losses(node));
        ScriptedCluster first = clients.hosts();
        first.nodes().stream()
                .filter(client -> partOf(node) != clients && first.isUp(client))
                .filter(client -> !clients.outages().contains(Outage.stopped(client, "ledger")))
                .filter(client -> !first.changes("shutdown").contains(client))
                .forEach(client -> losses.add(new Hazard(TIER_WORKS, client, Excuse.LEFT_OUT)));
        return losses;
    }

    @Override
    public Set<Outage> outages() {
        return parts.stream().flatMap(part -> part.outages().stream()).collect(Collectors.toSet());
    }

    @Override
    public void restore(Outage outage) {
        parts.stream().filter(part -> part.outages().contains(outage)).forEach(part -> part.restore(outage));
    }

    @Override
    public boolean looksMoved(Outage outage) {
        return clients.looksMoved(outage);
    }

    @Override
    public Map<String, List<Hazard>> againstStops() {
        return parts.getLast().againstStops();
    }

    @Override
    public void runHasEnded(List<String> nodesOfRun) {
        parts.forEach(part -> part.runHasEnded(nodesOfRun));
    }

    @Override
    public void crash(String node) {
        partOf(node).crash(node);
    }

    @Override
    public String peer(String node) {
        return partOf(node).peer(node);
    }

    @Override
    public boolean staysOn(String node) {
        return partOf(node).staysOn(node);
    }

    @Override
    public boolean standsAlone(String node) {
        return partOf(node).standsAlone(node);
    }

    @Override
    public boolean hasDataAtStake(String node, Set<String> absent) {
        return partOf(node).hasDataAtStake(node, absent);
    }

    @Override
    public List<String> harmlessWorkLeft() {
        return parts.stream().flatMap(part -> part.harmlessWorkLeft().stream()).toList();
    }

    @Override
    public boolean wentOffWithItsCluster(String node) {
        return partOf(node).wentOffWithItsCluster(node);
    }

    private Model partOf(String node) {
        return parts.stream()
                .filter(part -> part.nodes().contains(node))
                .findFirst()
                .orElseThrow();
    }
}
