package io.quiesce.simulation;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Target;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.story.scripted.ScriptedVxvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says what each command of a plan means in the model: which effect makes it, and in which state it is necessary. */
final class ChangeRules {

    /** @param verb that of the effect, as in {@link ScriptedCluster#changes()}; empty if only the state shows it */
    private record Rule(Pattern command, String verb, BiPredicate<String, Matcher> isNecessary) {}

    private final World world;
    private final List<Rule> rules = new ArrayList<>();

    ChangeRules(World world) {
        this.world = world;
        addRulesOfHosts();
        addRulesOfOpenVStorage();
        addRulesOfVeritas();
    }

    private void addRulesOfHosts() {
        add("shutdown -h now", "shutdown", (node, line) -> world.isUp(node));
        add("shutdown -r now.*", "reboot", (node, line) -> !awaitsReturnFromReboot(node));
        add("patch: auto", "patch", (node, line) -> !world.clusterOf(node).isUpToDate(node));
        add("patch: .*", "patch", (node, line) -> !isPatched(node));
        add("download the patch: .*", "download", (node, line) -> !isPatched(node));
        add("(?:switch|power) on.*", "power-on", (node, line) -> world.isOff(node));
        add("depool", "depool", (node, line) -> !isDepooled(node));
        add("repool", "repool", (node, line) -> isDepooled(node));
        // the plan promises this stop only for a node on which the application uses a mount
        add(
                "(?:.*\\()?(%s) stop\\)?".formatted(HoldersModel.COLLECTOR),
                "",
                (node, line) -> holdsMount(node, line.group(1)));
        add("(?:.*\\()?(\\w+) stop\\)?", "", (node, line) -> succeeds(node, line.group(1) + " status"));
        add("(?:.*\\()?(\\w+) start\\)?", "", (node, line) -> isStoppedByQuiesce(node, line.group(1)));
        // in the model, Quiesce has a record of each flag that it has set
        add("scripts/ceph/restore-unrecorded.*", "", (node, line) -> false);
        add(
                "scripts/\\w+/(?:restore|return|open|start).*",
                "",
                (node, line) -> world.ours().keySet().stream()
                        .anyMatch(outage ->
                                !outage.isWorkload() && List.of("", node).contains(outage.node())));
        add("scripts/.*", "", (node, line) -> world.isUp(node));
    }

    private void addRulesOfOpenVStorage() {
        add(
                "virsh shutdown (\\S+)",
                "",
                (node, line) -> world.isUp(node)
                        && ovs(node)
                                .findGuest(node, line.group(1))
                                .filter(ovs(node)::runs)
                                .isPresent());
        add("virsh start (\\S+)", "", (node, line) -> isStoppedByQuiesce(node, line.group(1)));
        add(
                "python2.7 - begin .*",
                "snapshot",
                (node, line) -> ovs(node).volumeOwners().contains(node)
                        && ovs(node).writes.isUnflushed(node));
        // these rows promise a start only for a service that is down, which the health check then reports
        add("service \\S+ start .*", "", (node, line) -> false);
    }

    private void addRulesOfVeritas() {
        add("vxclustadm stopnode", "leave", (node, line) -> vxvm(node).isMember(node));
        add(
                "(?:vxclustadm .* startnode|systemctl start vcs).*",
                "join",
                (node, line) -> !vxvm(node).isMember(node));
        // a join or a restart promises this start only for a node on which VCS does not start itself
        add(".*hastart.*", "", (node, line) -> false);
        add("umount (\\S+)", "", (node, line) -> vxvm(node).mountsOn(node).contains(line.group(1)));
        add("mount .* (\\S+)", "", (node, line) -> !vxvm(node).mountsOn(node).contains(line.group(1)));
        // a role also passes on when somebody else takes its holder away
        add("vxclustadm setmaster .*", "master", (node, line) -> world.foreignChanges() == 0);
        add(
                "fsclustadm -v setprimary (\\S+)",
                "primary",
                (node, line) ->
                        world.foreignChanges() == 0 && !node.equals(vxvm(node).primaryOf(line.group(1))));
        add("hastop .*|fsclustadm cfsdeinit", "", (node, line) -> !vxvm(node).hasClosedPorts(node));
        add("hagrp -offline (\\S+) -sys (\\S+)", "", (node, line) -> runs(line.group(1), line.group(2)));
        add("hares -offline (\\S+) -sys (\\S+)", "", (node, line) -> isOnline(line.group(1), line.group(2)));
        add("hares -online (\\S+) -sys (\\S+)", "", (node, line) -> !isOnline(line.group(1), line.group(2)));
        add(
                "hagrp -(?:online|switch) (\\S+) -\\w+ (\\S+)",
                "",
                (node, line) -> !hasArrived(line.group(1), node, line.group(2)));
    }

    private void add(String command, String verb, BiPredicate<String, Matcher> isNecessary) {
        rules.add(new Rule(Pattern.compile(command, Pattern.DOTALL), verb, isNecessary));
    }

    private Optional<Rule> findRule(PlannedChange change) {
        return rules.stream()
                .filter(rule -> rule.command().matcher(change.command()).matches())
                .findFirst();
    }

    boolean knows(PlannedChange change) {
        return findRule(change).isPresent();
    }

    /** Whether the change would have an effect now. */
    boolean isNecessary(PlannedChange change) {
        Rule rule = findRule(change).orElseThrow();
        Matcher line = rule.command().matcher(change.command());
        return line.matches()
                && change.nodes().stream().anyMatch(node -> rule.isNecessary().test(node, line));
    }

    /** @param effect as in {@link ScriptedCluster#changes()} */
    boolean isMadeBy(PlannedChange change, String effect) {
        String verb = findRule(change).orElseThrow().verb();
        return change.nodes().stream().anyMatch(node -> effect.matches(verb + "( .*)? " + node));
    }

    /** Whether the change would start a failover group that runs on some node. */
    boolean startsWhatRunsElsewhere(PlannedChange change) {
        String[] words = change.command().split(" ");
        String node = change.nodes().getFirst();
        return change.command().startsWith("hagrp -online ")
                && !vcs(node).group(words[2]).isParallel()
                && vcs(node).nodes().stream().anyMatch(other -> runs(words[2], other));
    }

    boolean needsReboot(String node) {
        return succeeds(node, "needs-reboot");
    }

    private boolean succeeds(String node, String line) {
        ScriptedCluster cluster = world.clusterOf(node);
        return cluster.run(new Target(cluster.name(), node), Command.readOnly("judge", line, Duration.ofSeconds(1)))
                        instanceof Exited exited
                && exited.ok();
    }

    private boolean holdsMount(String node, String application) {
        return vxvm(node).mountsOn(node).stream()
                .flatMap(point -> vxvm(node).holdersOf(node, point).stream())
                .anyMatch(holder -> holder.user().equals(application));
    }

    /** A repeated turn only brings back a node that its first try has rebooted. */
    private boolean awaitsReturnFromReboot(String node) {
        return world.clusterOf(node).changes("reboot").contains(node)
                && world.ours().keySet().stream()
                        .anyMatch(outage -> outage.node().equals(node));
    }

    private boolean isPatched(String node) {
        return world.clusterOf(node).changes("patch").contains(node);
    }

    private boolean isDepooled(String node) {
        return world.clusterOf(node).depooled().contains(node);
    }

    private boolean isStoppedByQuiesce(String node, String workload) {
        return world.ours().containsKey(Outage.stopped(node, workload));
    }

    /** On its way out, a group may arrive on any other system, since VCS fails it over. */
    private boolean hasArrived(String group, String nodeOfRun, String target) {
        return target.equals(nodeOfRun)
                ? runs(group, target)
                : vcs(nodeOfRun).nodes().stream().anyMatch(node -> !node.equals(nodeOfRun) && runs(group, node));
    }

    private boolean runs(String group, String node) {
        return vcs(node).groupsOn(node).contains(group);
    }

    private boolean isOnline(String resource, String node) {
        return vcs(node).groups().stream()
                .anyMatch(group -> vcs(node).resourcesOn(group, node).contains(resource));
    }

    private ScriptedOpenVStorage ovs(String node) {
        return (ScriptedOpenVStorage) world.clusterOf(node);
    }

    private ScriptedVxvm vxvm(String node) {
        return (ScriptedVxvm) world.clusterOf(node);
    }

    private ScriptedVcs vcs(String node) {
        return (ScriptedVcs) world.clusterOf(node);
    }
}
