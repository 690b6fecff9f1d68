package io.quiesce.simulation;

import static io.quiesce.simulation.CephState.CLIENT;
import static io.quiesce.simulation.CephState.LEDGER;

import io.quiesce.simulation.CephState.Daemon;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Four Ceph hosts, and a client that runs the application ledger. */
final class CephModel implements Model {

    private static final String DAEMONS = "daemons";

    private final CephScripts hosts;
    private final CephState state;
    private final Set<Daemon> startedByPatch = new HashSet<>();

    private final String ofSeries;

    CephModel(Clock clock, boolean hasBatches) {
        ofSeries = hasBatches ? "ce-1, ce-2, ce-4" : "ce-1, ce-2";
        hosts = new CephScripts(clock);
        state = hosts.state;
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    @Override
    public List<Exercise> exercises() {
        return List.of(
                new Exercise("series", "ceph-rolling-reboot", Map.of("patch", true, "onlyNodes", ofSeries)),
                new Exercise(
                        "reboot",
                        "ceph-reboot-host",
                        Map.of("node", "ce-1", "patch", true),
                        () -> hosts.duringPatch(() -> restartByPatch("ce-1"))),
                new Exercise("services", "ceph-rolling-restart", Map.of("onlyNodes", ofSeries)),
                new Exercise("stop", "ceph-stop-host", Map.of("node", "ce-1")),
                new Exercise("shutdown", "ceph-shutdown", Map.of()));
    }

    private void restartByPatch(String node) {
        List<Daemon> stopped = state.down(CephState.on(List.of(node)));
        stopped.forEach(state::start);
        startedByPatch.addAll(stopped);
    }

    @Override
    public List<Hazard> needs(List<String> going) {
        return state.hazardsWithout(going);
    }

    /** A daemon that a person has started is no loss, because systemd stops it in order. */
    @Override
    public List<Hazard> losses(String node) {
        List<Hazard> losses = new ArrayList<>();
        startedByPatch.removeIf(daemon -> !state.runs(daemon));
        if (CephState.on(List.of(node)).stream().anyMatch(startedByPatch::contains)) {
            losses.add(new Hazard("what the patch has started still runs", node, Excuse.TWO_PEOPLE));
        }
        if (hosts.cutsClientOff()) {
            losses.add(new Hazard("a client still writes", LEDGER, Excuse.TWO_PEOPLE));
        }
        return losses;
    }

    /** Without two of its servers, PGs are inactive or the monitors have no quorum. */
    @Override
    public boolean hasDataAtStake(String node, Set<String> absent) {
        return ScriptedCeph.SERVERS.stream().filter(absent::contains).count() > 1;
    }

    @Override
    public Set<Outage> outages() {
        startedByPatch.removeIf(daemon -> !state.runs(daemon));
        Set<Outage> outages = new HashSet<>();
        state.down(CephState.DAEMONS).stream()
                .filter(daemon -> hosts.isUp(daemon.host()))
                .forEach(daemon -> outages.add(Outage.of(daemon.host(), DAEMONS)));
        state.noout.forEach(host -> outages.add(Outage.of(host, "noout")));
        if (state.hasGlobalNoout) {
            outages.add(Outage.of("", "noout"));
        }
        if (state.isCephFsDown) {
            outages.add(Outage.of("", "CephFS"));
        }
        if (!hosts.runs(LEDGER)) {
            outages.add(Outage.stopped(CLIENT, LEDGER));
        }
        return outages;
    }

    /** No disturbance sets a flag, so none is unset by hand. */
    @Override
    public void restore(Outage outage) {
        if (outage.name().equals(DAEMONS)) {
            CephState.on(List.of(outage.node())).forEach(state::start);
        } else if (outage.name().equals(LEDGER) && hosts.isUp(CLIENT)) {
            hosts.startWorkload(LEDGER);
        }
    }

    @Override
    public void crash(String node) {
        if (node.equals(CLIENT)) {
            hosts.stopWorkload(LEDGER);
        } else {
            state.stop(new Daemon("osd", node));
        }
    }

    @Override
    public List<String> drains(String change, String node, String line) {
        return change.equals("run stop-daemons") ? List.of(node) : List.of();
    }

    @Override
    public boolean isDrain(Outage outage) {
        return outage.name().equals(DAEMONS);
    }

    @Override
    public boolean staysOn(String node) {
        return !ScriptedCeph.SERVERS.contains(node);
    }

    @Override
    public List<Disturbance> disturbances() {
        return List.of(
                Disturbance.onWorld(
                        "peer-monitor-crashes",
                        Disturbance.Aim.PEER,
                        (world, node) -> ((CephModel) world.model).state.stop(new Daemon("mon", node))),
                Disturbance.onWorld("monitor-crashes-under-slow-operations", Disturbance.Aim.NODE, (world, node) -> {
                    CephState cluster = ((CephModel) world.model).state;
                    cluster.stop(new Daemon("mon", node));
                    cluster.slowOperations.begin();
                }),
                Disturbance.onWorld("rack-mate-dies", Disturbance.Aim.NODE, (world, node) -> world.kill("ce-4")),
                Disturbance.life("scrub-is-overdue", trial -> state(trial).isScrubOverdue = true),
                Disturbance.life("pgs-merge", trial -> state(trial).merge.begin()),
                Disturbance.life(
                        "clock-is-skewed", trial -> state(trial).clockSkew.begin()));
    }

    private static CephState state(Trial trial) {
        return ((CephModel) trial.world.model).state;
    }
}
