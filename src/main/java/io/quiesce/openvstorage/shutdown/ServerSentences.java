package io.quiesce.openvstorage.shutdown;

import static io.quiesce.openvstorage.shutdown.SurveySentences.listed;

import io.quiesce.command.Target;
import io.quiesce.openvstorage.arakoon.ArakoonCluster;
import io.quiesce.openvstorage.arakoon.ArakoonMember;
import io.quiesce.openvstorage.arakoon.Quorum;
import io.quiesce.openvstorage.vms.VirtualMachine;
import io.quiesce.openvstorage.volumes.Volume;
import io.quiesce.openvstorage.volumes.VolumeState;
import io.quiesce.plan.Naming;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The texts of {@link ServerFindings}. */
final class ServerSentences {

    static final String BACKEND_NODE = "This is a backend node: whether its backend can do without it"
            + " is not looked at, so it is not stopped from here.";
    static final String NO_ARAKOON = "No Arakoon cluster was found, so whether one keeps its majority is not known.";

    private ServerSentences() {}

    static String machinesRun(List<VirtualMachine> running) {
        return "%s %s here (%s), and this run was told to stop none."
                .formatted(
                        Naming.counted(running.size(), "virtual machine"),
                        Naming.verb(running.size(), "runs", "run"),
                        listed(running, VirtualMachine::name));
    }

    static String otherNodeUnread(String why) {
        return SurveySentences.nodeUnread(why)
                + " If it is off, nothing on it needs the server; if it runs, its volumes may.";
    }

    static String majoritiesStay(Map<String, Quorum> remaining, String node) {
        StringJoiner counts = new StringJoiner(", ");
        new TreeMap<>(remaining)
                .forEach((name, quorum) ->
                        counts.add("%s %d of %d".formatted(name, quorum.healthy(), quorum.members())));
        return "Without %s, more than half stay healthy in every Arakoon cluster: %s.".formatted(node, counts);
    }

    static String majorityLost(ArakoonCluster cluster, Quorum left, String node) {
        String troubles = cluster.unhealthyMembers()
                .filter(member -> !member.node().equals(node))
                .map(ArakoonMember::troubleSentence)
                .collect(Collectors.joining("; "));
        String details = troubles.isEmpty() ? "" : " (" + troubles + ")";
        return "Without %s, %d of %d members of the Arakoon cluster %s would be healthy, and at least %d must be%s."
                .formatted(node, left.healthy(), left.members(), cluster.name(), left.members() / 2 + 1, details);
    }

    static String arakoonTooOld(Set<String> nodes) {
        return "Arakoon is too old to say whether a member still catches up: " + listed(new TreeSet<>(nodes))
                + ". Make sure that none was started lately.";
    }

    static String secondCopyUnknown(List<String> reasons) {
        return "Whether recent writes of other nodes have a second copy is not known: " + listed(reasons) + ".";
    }

    static String onlyCopy(Survey survey, Target server, List<Volume> volumes, List<String> silentOwners) {
        String cause =
                silentOwners.isEmpty() ? "Nobody answers for " + names(survey, volumes) : absence(survey, silentOwners);
        String remedy = remedy(silentOwners, "Bring them back first.");
        return "%s, so the only copy of recent writes of %s may be on %s. %s"
                .formatted(cause, Naming.counted(volumes.size(), "volume"), server.node(), remedy);
    }

    static String noSecondCopy(Survey survey, List<Volume> volumes, List<String> silentOwners) {
        String remedy = remedy(silentOwners, "Wait until they have.");
        return "Recent writes of %s of other nodes have no full second copy yet: %s. %s"
                .formatted(Naming.counted(volumes.size(), "volume"), names(survey, volumes), remedy);
    }

    static String volumesStop(long count, boolean mayBeTakenOver) {
        String outlook = mayBeTakenOver
                ? "Another node may take over those that are used over the network."
                : "Nobody can use %s until the server is back.".formatted(Naming.verb(count, "it", "them"));
        String verbs = Naming.verb(count, "runs on this server and stops", "run on this server and stop");
        return "%s %s with it. %s".formatted(Naming.counted(count, "volume"), verbs, outlook);
    }

    private static String absence(Survey survey, List<String> nodes) {
        boolean allOff = survey.off().stream().map(Target::node).toList().containsAll(nodes);
        return allOff
                ? Naming.all(nodes) + Naming.verb(nodes.size(), " is off", " are off")
                : Naming.all(nodes) + Naming.verb(nodes.size(), " does not answer", " do not answer");
    }

    private static String remedy(List<String> silentOwners, String otherwise) {
        return silentOwners.isEmpty() ? otherwise : "Bring %s back first.".formatted(Naming.all(silentOwners));
    }

    private static String names(Survey survey, List<Volume> volumes) {
        Map<String, String> disks = survey.diskNames();
        return listed(volumes, volume -> disks.getOrDefault(volume.key(), volume.key()) + trouble(volume));
    }

    private static String trouble(Volume volume) {
        VolumeState state = volume.state();
        String error = volume.why().map(why -> ": " + why).orElse("");
        return state.stuck() && state.local() ? " (" + state.word() + error + ")" : "";
    }
}
