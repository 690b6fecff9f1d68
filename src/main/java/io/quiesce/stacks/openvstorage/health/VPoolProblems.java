package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Problem.fault;
import static io.quiesce.stacks.openvstorage.health.Problem.notice;
import static io.quiesce.stacks.openvstorage.health.Problem.unknown;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.stacks.openvstorage.node.ExpectedServices;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.volumes.PoolFault;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Judges the vPools by their mounts, the outcomes of their probes and the states of their volumes. */
final class VPoolProblems {

    private static final int NAMED = 5;

    private final ClusterAnswers answers;
    private final String cluster;
    private final Map<String, String> diskNames;
    private final List<Problem> problems = new ArrayList<>();

    private VPoolProblems(ClusterAnswers answers, Map<String, String> earlierNames) {
        diskNames = new HashMap<>(earlierNames);
        diskNames.putAll(VolumeReport.diskNames(
                NodeReadings.answers(answers.byNode(NodeAnswers::volumes)).values()));
        this.answers = answers;
        this.cluster = answers.cluster().name();
    }

    /** @param known the keys of volumes that did not work before either, see {@code PreflightReadings.problemKeys} */
    static List<Problem> find(ClusterAnswers answers, Set<String> known, Map<String, String> earlierNames) {
        VPoolProblems rules = new VPoolProblems(answers, earlierNames);
        answers.facts()
                .forEach((target, facts) -> ExpectedServices.servedVPools(facts, answers.vpools())
                        .forEach(vpool -> rules.checkVPool(target, facts, vpool)));
        VolumeSample sample = answers.volumeSample();
        rules.checkListings(sample);
        sample.volumesByVPool().forEach((vpool, volumes) -> {
            rules.checkStuckVolumes(sample, vpool, volumes, known);
            rules.checkTransactionLogs(vpool, volumes);
        });
        return rules.problems;
    }

    private void checkVPool(Target target, NodeFacts facts, String vpool) {
        Reading<VPoolProbeOutcome> probe =
                answers.probes().getOrDefault(target, Map.of()).get(vpool);
        if (probe instanceof NotRead<VPoolProbeOutcome> failed) {
            problems.add(unknown(target.node(), subject(vpool), "not tested: " + failed.why(), "working"));
        } else if (probe != null) {
            checkProbe(target.node(), vpool, probe.orElseThrow());
        } else {
            checkMount(target.node(), facts, vpool);
        }
    }

    private static ProblemSubject subject(String vpool) {
        return new ProblemSubject(SubjectKind.VPOOL, vpool);
    }

    private static ProblemSubject volumesOf(String vpool) {
        return new ProblemSubject(SubjectKind.VOLUMES_OF, vpool);
    }

    /** Reports a missing mount only if the volumedriver runs. {@link ServiceProblems} reports a stopped volumedriver. */
    private void checkMount(String node, NodeFacts facts, String vpool) {
        MountStatus mount = facts.vpools().getOrDefault(vpool, MountStatus.NOT_MOUNTED);
        if (mount == MountStatus.STALE) {
            problems.add(stale(node, vpool, "its FUSE process is gone or hangs"));
        } else if (mount == MountStatus.NOT_MOUNTED && facts.runs("ovs-volumedriver_" + vpool)) {
            problems.add(fault(node, subject(vpool), "not mounted although its volumedriver runs", "mounted")
                    .withMayPass(true));
        }
    }

    /** Offers no repair. The mount may still be in use, so a person decides about unmounting it. */
    private static Problem stale(String node, String vpool, String why) {
        return fault(node, subject(vpool), "stale: " + why, "mounted and answering");
    }

    private void checkProbe(String node, String vpool, VPoolProbeOutcome outcome) {
        if (outcome instanceof VPoolProbeOutcome.NotMounted) {
            problems.add(fault(node, subject(vpool), "not mounted", "mounted").withMayPass(true));
        } else if (outcome instanceof VPoolProbeOutcome.Stale stale) {
            problems.add(stale(node, vpool, stale.text()));
        } else if (outcome instanceof VPoolProbeOutcome.Hung hung) {
            problems.add(fault(node, subject(vpool), "hanging: " + hung.during(), "answering"));
        } else if (outcome instanceof VPoolProbeOutcome.ProbeStepFailed failed) {
            String state = "failing to " + failed.what() + ": " + failed.text();
            problems.add(fault(node, subject(vpool), state, "a successful create, write and delete"));
        }
        if (!outcome.remainingFiles().isEmpty()) {
            String state = "possibly left behind: " + String.join(", ", outcome.remainingFiles());
            problems.add(fault(node, new ProblemSubject(SubjectKind.PROBE_FILES, vpool), state, "removed"));
        }
    }

    private void checkListings(VolumeSample sample) {
        sample.notRead()
                .forEach((target, why) ->
                        problems.add(unknown(target.node(), ProblemSubject.VOLUMES, "not listed: " + why, "a list")));
        for (String vpool : sample.silentPools()) {
            problems.add(unknown(cluster, volumesOf(vpool), "not listed by any node", "a list"));
        }
        sample.faults().forEach((target, faults) -> faults.forEach(failure -> checkListing(target, failure)));
    }

    /** Reports a failed listing only if the volumedriver runs. {@link ServiceProblems} reports a stopped one. */
    private void checkListing(Target target, PoolFault failure) {
        String driver = "ovs-volumedriver_" + failure.vpool();
        if (answers.facts(target).filter(facts -> facts.runs(driver)).isPresent()) {
            String state = "not listed although the volumedriver runs: " + failure.why();
            problems.add(fault(target.node(), volumesOf(failure.vpool()), state, "a list")
                    .withMayPass(failure.state() == VolumeState.VOLUMEDRIVER_DOWN));
        }
    }

    private void checkStuckVolumes(VolumeSample sample, String vpool, List<Volume> volumes, Set<String> known) {
        Map<String, List<Volume>> newlyStuck = new TreeMap<>();
        Map<String, List<Volume>> asBefore = new TreeMap<>();
        for (Volume volume : volumes) {
            if (volume.state().stuck()) {
                String state =
                        sample.isStopped(volume) ? "stopped" : volume.state().word();
                Map<String, List<Volume>> byState = known.contains(volume.key()) ? asBefore : newlyStuck;
                byState.computeIfAbsent(state, any -> new ArrayList<>()).add(volume);
            }
        }
        String expected = Problem.VOLUMES_PRESENT;
        newlyStuck.forEach(
                (state, stuck) -> problems.add(fault(cluster, volumesOf(vpool), describe(stuck, state), expected)));
        asBefore.forEach((state, stuck) ->
                problems.add(notice(cluster, volumesOf(vpool), describe(stuck, state) + " as before", expected)));
    }

    private String describe(List<Volume> volumes, String state) {
        List<String> names = volumes.stream()
                .map(volume -> diskNames.getOrDefault(volume.key(), volume.id()))
                .sorted()
                .toList();
        return Naming.verb(names.size(), "the volume %s is %s", "the volumes %s are %s")
                .formatted(Naming.firstFew(names, NAMED), state);
    }

    private void checkTransactionLogs(String vpool, List<Volume> volumes) {
        Map<String, List<Volume>> byDtl = volumes.stream()
                .filter(volume -> !volume.state().stuck() && volume.hasLaggingDtl())
                .collect(Collectors.groupingBy(Volume::dtl));
        byDtl.forEach((dtl, lagging) -> {
            String state = firstIds(lagging) + " with a transaction log in " + dtl;
            problems.add(notice(cluster, volumesOf(vpool), state, "OK_SYNC or OK_STANDALONE"));
        });
    }

    private static String firstIds(List<Volume> volumes) {
        String ids = volumes.stream().limit(NAMED).map(Volume::id).collect(Collectors.joining(", "));
        return volumes.size() <= NAMED ? ids : volumes.size() + " (" + ids + " and more)";
    }
}
