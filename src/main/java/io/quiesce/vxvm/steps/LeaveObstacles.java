package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.Membership;
import io.quiesce.vxvm.Openness;
import io.quiesce.vxvm.ServiceGroup;
import io.quiesce.vxvm.Vcs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the reasons not to send the leave request yet. */
final class LeaveObstacles {

    private LeaveObstacles() {}

    /** Each obstacle in words; empty if the node may be asked. */
    static List<String> of(LeavePlan plan, BeforeLeave seen) {
        if (seen.own() instanceof NotRead<Membership> silent) {
            return List.of("%s could not be asked: %s".formatted(plan.node(), silent.why()));
        }
        Membership own = seen.own().asOptional().orElseThrow();
        List<String> obstacles = new ArrayList<>();
        List<String> unquiet = new ArrayList<>();
        if (!own.isQuiet() || !own.isMember()) {
            unquiet.add(plan.node());
        }
        new TreeMap<>(seen.staying()).forEach((name, reading) -> {
            if (reading instanceof NotRead<Membership> silent) {
                obstacles.add("%s could not be asked: %s".formatted(name, silent.why()));
            } else if (!reading.asOptional().orElseThrow().isMember()) {
                obstacles.add("%s, which was to stay, is out of the cluster".formatted(name));
            } else if (!reading.asOptional().orElseThrow().isQuiet()) {
                unquiet.add(name);
            }
        });
        if (!unquiet.isEmpty()) {
            obstacles.add("another reconfiguration is running, as seen from " + String.join(" and ", unquiet));
        }
        seen.groups().flatMap(LeaveObstacles::frozen).ifPresent(obstacles::add);
        if (seen.openness() instanceof NotRead<Openness> silent) {
            obstacles.add("whether all volumes are closed could not be read: %s".formatted(silent.why()));
        } else if (!seen.openness().asOptional().orElseThrow().allClosed()) {
            obstacles.addAll(stillOpen(seen));
        }
        return obstacles;
    }

    /** VCS accepts an offline request for a frozen group, but never carries it out. */
    private static Optional<String> frozen(Reading<Vcs> look) {
        if (look instanceof NotRead<Vcs> silent) {
            return Optional.of("VCS could not be asked: " + silent.why());
        }
        return look.asOptional()
                .flatMap(Vcs::cvm)
                .filter(ServiceGroup::frozen)
                .map(group ->
                        "the service group %s is frozen, so VCS would not take it offline".formatted(group.name()));
    }

    private static List<String> stillOpen(BeforeLeave seen) {
        return seen.notAgreed().isEmpty() && !seen.forced()
                ? List.of("shared volumes are open or mounted")
                : seen.notAgreed().stream()
                        .map(row -> "%s was opened again: %s (%s)".formatted(row.state(), row.what(), row.left()))
                        .toList();
    }
}
