package io.quiesce.openvstorage;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.informs;
import static io.quiesce.plan.Finding.needsConsent;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Naming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Derives from a survey the findings for stopping one server while the cluster keeps working. A blocking finding keeps
 * the server online. A check that cannot be completed blocks. Pure.
 *
 * <p>If another node does not answer, that needs consent. It blocks only if it endangers a quorum or a transaction log.
 */
public final class ServerFindings {

    private static final int NAMED = 5;

    private ServerFindings() {}

    /**
     * All findings, the gravest first.
     *
     * @param stopMachines whether the server's virtual machines may be stopped; if not, a running machine blocks
     * @param quorum the verdict for this server from a live count of the Arakoon members
     * @param engineHostIds the ids of the machine this engine runs on; see {@link SurveyFindings#of}
     */
    public static List<Finding> of(
            Survey survey, Target server, boolean stopMachines, QuorumGuard.Verdict quorum, Set<String> engineHostIds) {
        List<Finding> findings = new ArrayList<>(SurveyFindings.about(survey, server, engineHostIds));
        role(survey, server, findings);
        if (!stopMachines) {
            machines(survey, server, findings);
        }
        silentNodes(survey, server, findings);
        transactionLogs(survey, server, findings);
        ownVolumes(survey, server, findings);
        findings.add(
                quorum instanceof QuorumGuard.Verdict.Refused refused
                        ? blocks(server.node(), refused.why())
                        : informs(server.node(), QuorumGuard.sentence(quorum, server.node())));
        if (quorum instanceof QuorumGuard.Verdict.Allowed allowed
                && !allowed.unproved().isEmpty()) {
            findings.add(needsConsent(
                    server.node(),
                    "Arakoon is too old to say whether a member still catches up: %s. Make sure that none was started lately."
                            .formatted(Naming.some(List.copyOf(new TreeSet<>(allowed.unproved())), NAMED))));
        }
        return findings.stream().sorted().distinct().toList();
    }

    private static void role(Survey survey, Target server, List<Finding> findings) {
        boolean backend = survey.fact(server)
                .flatMap(NodeFacts::role)
                .filter(role -> role.equals(OpenVStorage.BACKEND))
                .isPresent();
        if (backend) {
            findings.add(blocks(
                    server.node(),
                    "This is a backend node: whether its backend can do without it is not looked at, so it is not stopped"
                            + " from here."));
        }
    }

    private static void machines(Survey survey, Target server, List<Finding> findings) {
        List<String> running = survey.machines().entrySet().stream()
                .filter(entry -> entry.getKey().equals(server))
                .flatMap(entry -> entry.getValue().asOptional().stream())
                .flatMap(listed -> VirtualMachines.notStopped(listed.machines()).stream())
                .map(VirtualMachine::name)
                .toList();
        if (!running.isEmpty()) {
            findings.add(blocks(
                    server.node(),
                    "%s %s here (%s), and this run was told to stop none."
                            .formatted(
                                    Naming.counted(running.size(), "virtual machine"),
                                    Naming.verb(running.size(), "runs", "run"),
                                    Naming.some(running, NAMED))));
        }
    }

    private static void silentNodes(Survey survey, Target server, List<Finding> findings) {
        survey.nodes().forEach((target, reading) -> {
            if (!target.equals(server) && reading instanceof NotRead<NodeFacts> failed) {
                findings.add(needsConsent(
                                target.node(),
                                "The node could not be looked at: %s. If it is off, nothing on it needs the server; if it runs, its volumes may."
                                        .formatted(failed.why()))
                        .ofKind("silent"));
            }
        });
    }

    /** Blocks if the volumes of other nodes may depend on this server's copy of their latest writes. */
    private static void transactionLogs(Survey survey, Target server, List<Finding> findings) {
        Dtl dtl = Dtl.of(survey.volumeSample(), server);
        List<String> silent = silentOwners(survey, server);
        Map<String, String> disks = survey.diskNames();
        if (!dtl.silent().isEmpty()) {
            findings.add(blocks(
                    server.node(),
                    "%s, so the only copy of recent writes of %s may be on %s. %s"
                            .formatted(
                                    silent.isEmpty()
                                            ? "Nobody answers for " + named(dtl.silent(), disks)
                                            : away(survey, silent),
                                    Naming.counted(dtl.silent().size(), "volume"),
                                    server.node(),
                                    remedy(silent, "Bring them back first."))));
        }
        if (!dtl.behind().isEmpty()) {
            findings.add(blocks(
                    server.node(),
                    "Recent writes of %s of other nodes have no full second copy yet: %s. %s"
                            .formatted(
                                    Naming.counted(dtl.behind().size(), "volume"),
                                    named(dtl.behind(), disks),
                                    remedy(silent, "Wait until they have."))));
        }
        if (!dtl.notListed().isEmpty()) {
            findings.add(blocks(
                    server.node(),
                    "Whether recent writes of other nodes have a second copy is not known: %s."
                            .formatted(Naming.some(dtl.notListed(), NAMED))));
        }
    }

    /** The nodes that may own volumes and do not answer. */
    private static List<String> silentOwners(Survey survey, Target server) {
        return survey.cluster().nodes().stream()
                .filter(node -> !node.roles().equals(Set.of(OpenVStorage.BACKEND)))
                .map(node -> new Target(survey.cluster().name(), node.name()))
                .filter(target -> !target.equals(server) && survey.fact(target).isEmpty())
                .map(Target::node)
                .toList();
    }

    private static String away(Survey survey, List<String> silent) {
        boolean off = survey.off().stream().map(Target::node).toList().containsAll(silent);
        return Naming.all(silent)
                + (off
                        ? Naming.verb(silent.size(), " is off", " are off")
                        : Naming.verb(silent.size(), " does not answer", " do not answer"));
    }

    private static String remedy(List<String> silent, String otherwise) {
        return silent.isEmpty() ? otherwise : "Bring %s back first.".formatted(Naming.all(silent));
    }

    private static String named(List<Volume> volumes, Map<String, String> disks) {
        return Naming.some(
                volumes.stream()
                        .map(volume -> disks.getOrDefault(volume.key(), volume.key()) + trouble(volume))
                        .toList(),
                NAMED);
    }

    private static String trouble(Volume volume) {
        return volume.state().stuck() && volume.state().local()
                ? " (%s%s)"
                        .formatted(
                                volume.state().word(),
                                volume.why().map(why -> ": " + why).orElse(""))
                : "";
    }

    /** The clients of the Edge protocol may turn to another node, which then takes the volume over. */
    private static void ownVolumes(Survey survey, Target server, List<Finding> findings) {
        long owned = survey.ownVolumes(server).volumes().stream()
                .filter(volume -> volume.state() != VolumeState.TEMPLATE && volume.state() != VolumeState.GONE)
                .count();
        if (owned > 0) {
            boolean edge = Optional.ofNullable(survey.volumes().get(server)).flatMap(Reading::asOptional).stream()
                    .anyMatch(seen -> !seen.clients().isEmpty());
            findings.add(informs(
                    server.node(),
                    "%s %s on this server and %s with it. %s"
                            .formatted(
                                    Naming.counted(owned, "volume"),
                                    Naming.verb(owned, "runs", "run"),
                                    Naming.verb(owned, "stops", "stop"),
                                    edge
                                            ? "Another node may take over those that are used over the network."
                                            : "Nobody can use %s until the server is back."
                                                    .formatted(Naming.verb(owned, "it", "them")))));
        }
    }
}
