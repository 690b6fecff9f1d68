package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.run.finalcheck.Services;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Services.Placement;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the members, service groups and mounts that are in service, for the final check. Pure.
 *
 * @param mounts the points at which each node has a cluster file system
 */
public record ServicesOfMembers(Map<String, Reading<Member>> readings, Map<String, Reading<List<String>>> mounts) {

    private static final String START_GROUP =
            "Find the cause with hastatus -sum, then start the group with hagrp -online.";

    public Snapshot toSnapshot(StorageResults storage) {
        return new Snapshot(
                List.of(failoverGroups(), parallelGroups(), members(), mountsOutsideVcs()), asOneCheck(storage));
    }

    private Services members() {
        Map<String, Reading<List<String>>> joined = new TreeMap<>();
        readings.forEach((node, probed) ->
                joined.put(node, probed.map(member -> member.membership().isMember() ? List.of(node) : List.of())));
        return Services.of("CVM member", Placement.FIXED, "Bring the node back into the cluster.", joined);
    }

    /** Omits the CVM group, which would only repeat the list of members. */
    private Services parallelGroups() {
        Map<String, Reading<List<String>>> online = new TreeMap<>();
        readings.forEach((node, probed) -> online.put(
                node,
                probed.map(member -> member.vcs().stream()
                        .flatMap(vcs -> vcs.groups().stream())
                        .filter(group -> group.parallel() && !group.isCvm() && group.isOnline(member.host()))
                        .map(ServiceGroup::name)
                        .toList())));
        return Services.of("parallel service group", Placement.FIXED, START_GROUP, online);
    }

    private Services failoverGroups() {
        List<Instance> online = views().flatMap(vcs -> vcs.groups().stream()
                        .filter(group -> !group.parallel())
                        .flatMap(group -> group.states().keySet().stream()
                                .sorted()
                                .filter(system -> vcs.runsOn(system) && group.isOnline(system))
                                .map(system -> new Instance(group.name(), system))))
                .distinct()
                .toList();
        Map<String, String> unread = new TreeMap<>();
        if (views().findAny().isEmpty()) {
            readings.keySet().forEach(node -> unread.put(node, "VCS cannot be read on any node"));
        }
        return new Services("service group", Placement.ANYWHERE, START_GROUP, online, unread);
    }

    /** Omits the mounts of service groups, because they move and stop with their group. */
    private Services mountsOutsideVcs() {
        Set<String> ofGroups = views().flatMap(vcs -> vcs.groups().stream())
                .flatMap(group -> group.mountPoints().stream())
                .collect(Collectors.toSet());
        Map<String, Reading<List<String>>> others = new TreeMap<>(mounts);
        others.replaceAll((node, reading) -> reading.map(points ->
                points.stream().filter(point -> !ofGroups.contains(point)).toList()));
        return Services.of("mount", Placement.FIXED, "Mount the file system again.", others);
    }

    private Stream<Vcs> views() {
        return Member.answeredAmong(readings).values().stream().flatMap(member -> member.vcs().stream());
    }

    /**
     * Merges the storage results into one. Most of them exist only while there is a problem, so the final check would
     * have no earlier result to compare them with.
     */
    private static List<CheckResult> asOneCheck(StorageResults storage) {
        List<CheckResult> results = storage.all();
        List<CheckResult> problems = results.stream()
                .filter(result -> result.status() != CheckStatus.OK)
                .toList();
        CheckReport report = new CheckReport("Volumes and groups", storage.cluster());
        for (CheckResult problem : problems) {
            report.object(problem.name(), "");
            problem.nodes()
                    .forEach(cell ->
                            report.node(cell.name(), cell.detail()).object(cell.name() + ": " + cell.detail(), ""));
            Optional.ofNullable(problem.advice()).ifPresent(report::advice);
        }
        String sentences = (problems.isEmpty() ? results : problems)
                .stream().map(CheckResult::sentence).collect(Collectors.joining(" "));
        return results.stream()
                .map(CheckResult::status)
                .max(Comparator.naturalOrder())
                .map(worst -> report.build(worst, sentences))
                .stream()
                .toList();
    }
}
