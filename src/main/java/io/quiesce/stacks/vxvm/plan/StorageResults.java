package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.volumes.Plex;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Judges the shared volumes and service groups, as the members see them.
 *
 * @param readings the probe result of each node that answers on SSH
 * @param assessRecovery the id of the runbook that watches a resynchronisation
 */
public record StorageResults(String cluster, Map<String, Reading<Member>> readings, String assessRecovery) {

    private static final int NAMED = 3;

    /** Returns no results if the cluster has no member. {@link MembershipResults} reports that case. */
    public List<CheckResult> all() {
        Collection<Member> members = Member.joinedAmong(readings).values();
        if (members.isEmpty()) {
            return List.of();
        }
        Recovery recovery = Recovery.of(readings);
        List<CheckResult> results = new ArrayList<>(List.of(checkVolumes(members)));
        for (Member member : members) {
            String node = member.node();
            if (member.actor() == Actor.UNCLEAR && !member.unread().isEmpty()) {
                CheckReport report = new CheckReport("Service groups of " + node, node).node(node, "VCS unknown");
                member.unread().forEach(report::line);
                results.add(report.build(WARNING, "The state of VCS on %s cannot be read.".formatted(node)));
            }
            Optional.ofNullable(recovery.silentNodes().get(node))
                    .map(why -> new CheckReport("Disk groups of " + node, node)
                            .node(node, "disk groups unusable")
                            .line(why)
                            .advice("Run vxdctl -c mode and vxdg list there.")
                            .build(WARNING, node + " does not report all shared disk groups."))
                    .ifPresent(results::add);
        }
        checkRecovery(recovery).ifPresent(results::add);
        checkMirrors(members).ifPresent(results::add);
        checkFaultedGroups(members).ifPresent(results::add);
        if (members.stream().anyMatch(member -> member.ports().jeopardy())) {
            results.add(new CheckReport("Heartbeat links", cluster)
                    .advice("Find the link with lltstat -nvv.")
                    .build(WARNING, "A node has only one heartbeat link left."));
        }
        return results;
    }

    private CheckResult checkVolumes(Collection<Member> members) {
        Set<String> usable = new TreeSet<>();
        Set<String> detached = new TreeSet<>();
        CheckReport report = new CheckReport("Shared volumes", cluster);
        for (Member member : members) {
            member.volumes().forEach(volume -> (volume.isDetached() ? detached : usable).add(volume.key()));
            if (member.volumes().stream().anyMatch(SharedVolume::isDetached)) {
                report.node(member.node(), "volume detached");
            }
        }
        if (!detached.isEmpty()) {
            return report.advice("Check the disks with vxprint -ht.")
                    .build(usable.isEmpty() ? CRITICAL : WARNING, named(detached) + " detached or disabled.");
        }
        if (usable.isEmpty()) {
            boolean isSure = members.stream().allMatch(member -> member.mode().configd());
            return report.build(isSure ? CRITICAL : UNKNOWN, "No member reports a shared volume.");
        }
        int count = usable.size();
        return report.build(
                OK, Naming.counted(count, "shared volume") + Naming.verb(count, " is", " are") + " enabled.");
    }

    private Optional<CheckResult> checkRecovery(Recovery recovery) {
        List<String> volumes =
                recovery.volumes().stream().map(Recovery.Recovering::key).toList();
        return volumes.isEmpty()
                ? Optional.empty()
                : Optional.of(new CheckReport("Resynchronisation", cluster)
                        .remedy(new Remedy(assessRecovery, null))
                        .advice("Wait until the mirrors are in sync.")
                        .build(WARNING, named(volumes) + " waiting for a resynchronisation to end."));
    }

    private Optional<CheckResult> checkMirrors(Collection<Member> members) {
        List<Plex> stale = Member.layoutOf(members).stalePlexes();
        if (stale.isEmpty()) {
            return Optional.empty();
        }
        CheckReport report = new CheckReport("Mirrors", cluster);
        stale.forEach(plex -> report.line(plex.key() + " is " + plex.stateText()));
        return Optional.of(report.advice(
                        "Bring back its node or its disk. If the plex is not reattached by itself, run vxreattach -r.")
                .build(
                        WARNING,
                        named(stale.stream().map(Plex::key).toList())
                                + " detached or out of date, so a volume has lost a mirror."));
    }

    private Optional<CheckResult> checkFaultedGroups(Collection<Member> members) {
        CheckReport report = new CheckReport("Service groups", cluster);
        Set<String> faulted = new TreeSet<>();
        for (Member member : members) {
            member.vcs().stream()
                    .flatMap(vcs -> vcs.groups().stream())
                    .filter(group -> group.flags(member.host()).contains("FAULTED"))
                    .forEach(group -> {
                        faulted.add(group.name());
                        report.node(member.node(), group.name() + " faulted");
                    });
        }
        return faulted.isEmpty()
                ? Optional.empty()
                : Optional.of(report.advice("Fix the cause, then run hagrp -clear.")
                        .build(WARNING, named(faulted) + " faulted in VCS."));
    }

    private static String named(Collection<String> names) {
        return Naming.firstFew(names, NAMED) + Naming.verb(names.size(), " is", " are");
    }
}
