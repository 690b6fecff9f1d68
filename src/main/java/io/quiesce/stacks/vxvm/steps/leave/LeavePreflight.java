package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeaveReadings;
import io.quiesce.stacks.vxvm.probes.GroupPrograms;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the probe results before nodes leave. Reads the membership twice, to tell whether the cluster is quiet. */
final class LeavePreflight {

    private record OwnProbes(
            Reading<VolumeUsage> usage, Set<String> running, Map<String, String> unknown, ResourceClaims claims) {}

    private LeavePreflight() {}

    /** Returns the results for each of these nodes, in their order. */
    static List<LeaveReadings> read(Run run, List<String> leaving) {
        ClusterMembers members = new ClusterMembers(run);
        Map<String, Reading<Member>> readings = members.probeRemaining();
        Map<Target, OwnProbes> own = run.nodesNamed(leaving)
                .ask(node -> probe(run, node, Objects.requireNonNull(readings.get(node.node()))));
        Map<String, Reading<Membership>> later = members.memberships(run.clusterName(), readings.keySet());
        return leaving.stream()
                .map(node -> {
                    OwnProbes found = Objects.requireNonNull(own.get(new Target(run.clusterName(), node)));
                    Map<String, Reading<Member>> others = new TreeMap<>(readings);
                    Reading<Member> member = Objects.requireNonNull(others.remove(node));
                    return new LeaveReadings(
                            node,
                            member,
                            found.usage(),
                            others,
                            later,
                            found.running(),
                            found.unknown(),
                            found.claims());
                })
                .toList();
    }

    private static OwnProbes probe(Run run, Target node, Reading<Member> member) {
        Reading<VolumeUsage> usage = new ClusterMembers(run).readVolumeUsage(node);
        Set<String> running = new TreeSet<>();
        Map<String, String> unknown = new TreeMap<>();
        Applications applications = new Applications(run.runner());
        for (Application application : RunScope.of(run).remainingApplications()) {
            Reading<Boolean> runs = applications.isRunning(node, application);
            if (runs instanceof Reading.NotRead<Boolean> failed) {
                unknown.put(application.name(), failed.why());
            } else if (runs.orElseThrow()) {
                running.add(application.name());
            }
        }
        ResourceClaims claims = member.asOptional().flatMap(Member::vcs).isPresent()
                ? GroupPrograms.read(run.runner(), node)
                : ResourceClaims.NONE;
        return new OwnProbes(usage, running, unknown, claims);
    }
}
