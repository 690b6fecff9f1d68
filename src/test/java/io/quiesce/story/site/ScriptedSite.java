package io.quiesce.story.site;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.story.scripted.ScriptedVcs;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The site campus: the plain hosts in its first tier, and Ceph, Open vStorage and VxVM in its second. */
final class ScriptedSite extends ScriptedCluster {

    final ScriptedHosts apps;
    final ScriptedCeph ceph;
    final ScriptedOpenVStorage ovs;
    final ScriptedVcs vx;

    private final List<String> changed = new ArrayList<>();

    ScriptedSite(Clock clock) {
        super("campus", clock);
        apps = new ScriptedHosts(clock);
        ceph = new ScriptedCeph(clock);
        ovs = new ScriptedOpenVStorage(clock);
        vx = new ScriptedVcs(clock);
    }

    /** The cluster of each change, in the order of the changes. */
    synchronized List<String> changedClusters() {
        return List.copyOf(changed);
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        ScriptedCluster cluster = clusterOf(target);
        int before = cluster.changes().size();
        CommandResult result = cluster.run(target, command);
        if (cluster.changes().size() > before) {
            changed.add(cluster.name());
        }
        return result;
    }

    @Override
    public void forget(Target target, String id) {
        clusterOf(target).forget(target, id);
    }

    @Override
    public synchronized CommandResult stop(Target target, String idPrefix) {
        return clusterOf(target).stop(target, idPrefix);
    }

    private ScriptedCluster clusterOf(Target target) {
        return Stream.of(ceph, ovs, vx)
                .filter(cluster -> cluster.name().equals(target.cluster()))
                .findFirst()
                .orElse(apps);
    }
}
