package io.quiesce.vxvm.steps.leave;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.vxvm.cluster.Membership;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.vcs.ServiceGroup;
import io.quiesce.vxvm.vcs.Vcs;
import io.quiesce.vxvm.volumes.Openness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the reasons not to send the leave request yet. */
final class LeaveObstacles {

    private LeaveObstacles() {}

    /** Each obstacle in words; empty if the node may be asked. */
    static List<String> of(LeavePlan plan, BeforeLeave before) {
        if (before.own() instanceof NotRead<Membership> silent) {
            return List.of("%s could not be asked: %s".formatted(plan.node(), silent.why()));
        }
        List<String> obstacles = membershipObstacles(plan.node(), before.own().orElseThrow(), before.staying());
        before.groups().flatMap(LeaveObstacles::vcsObstacle).ifPresent(obstacles::add);
        if (before.openness() instanceof NotRead<Openness> silent) {
            obstacles.add("whether all volumes are closed could not be read: %s".formatted(silent.why()));
        } else if (!before.openness().orElseThrow().allClosed()) {
            obstacles.addAll(openVolumeObstacles(before));
        }
        return obstacles;
    }

    private static List<String> membershipObstacles(
            String node, Membership own, Map<String, Reading<Membership>> staying) {
        List<String> obstacles = new ArrayList<>();
        List<String> unquiet = new ArrayList<>();
        if (!own.isQuiet() || !own.isMember()) {
            unquiet.add(node);
        }
        new TreeMap<>(staying).forEach((name, reading) -> {
            if (reading instanceof NotRead<Membership> silent) {
                obstacles.add("%s could not be asked: %s".formatted(name, silent.why()));
            } else if (!reading.orElseThrow().isMember()) {
                obstacles.add("%s, which was to stay, is out of the cluster".formatted(name));
            } else if (!reading.orElseThrow().isQuiet()) {
                unquiet.add(name);
            }
        });
        if (!unquiet.isEmpty()) {
            obstacles.add("another reconfiguration is running, as seen from " + String.join(" and ", unquiet));
        }
        return obstacles;
    }

    /** VCS accepts an offline request for a frozen group, but never carries it out. */
    private static Optional<String> vcsObstacle(Reading<Vcs> look) {
        if (look instanceof NotRead<Vcs> silent) {
            return Optional.of("VCS could not be asked: " + silent.why());
        }
        return look.asOptional()
                .flatMap(Vcs::cvm)
                .filter(ServiceGroup::frozen)
                .map(group ->
                        "the service group %s is frozen, so VCS would not take it offline".formatted(group.name()));
    }

    private static List<String> openVolumeObstacles(BeforeLeave before) {
        return before.notAgreed().isEmpty() && !before.forced()
                ? List.of("shared volumes are open or mounted")
                : before.notAgreed().stream()
                        .map(row -> "%s was opened again: %s (%s)".formatted(row.state(), row.what(), row.left()))
                        .toList();
    }
}
