package io.quiesce.run.lock;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.ApprovalKeys;
import io.quiesce.inventory.ClusterRight;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules in force for a cluster, or for a site and all its clusters. Groups only narrow what a role allows, so the
 * caller checks the role too. Pure.
 *
 * @param secondPerson whether a plan needs the approval of somebody who did not start the run
 * @param reservations the group restrictions; a person must satisfy all that apply to a right
 */
public record ApprovalRules(boolean secondPerson, List<Reservation> reservations) {

    /** The pseudo-group of timer start events. A rule lists it to let a diagram's timer start runs. */
    public static final List<String> TIMER_GROUPS = List.of("timer");

    /** Exempt from group restrictions: administrators could join any group, and a power failure cannot wait. */
    private static final Set<String> EXEMPT = Set.of("administrator", "camunda-admin", Starter.POWER_FAILURE);

    /** Restricts a right on a cluster or site to the members of any of these groups. */
    public record Reservation(String cluster, ClusterRight right, List<String> groups) {}

    public ApprovalRules {
        reservations = List.copyOf(reservations);
    }

    static ApprovalRules of(String cluster, ApprovalKeys keys) {
        return new ApprovalRules(
                keys.secondPerson().orElse(false),
                keys.groups().entrySet().stream()
                        .map(each -> new Reservation(cluster, each.getKey(), each.getValue()))
                        .toList());
    }

    static ApprovalRules allOf(List<ApprovalRules> parts) {
        return new ApprovalRules(
                parts.stream().anyMatch(ApprovalRules::secondPerson),
                parts.stream().flatMap(part -> part.reservations.stream()).toList());
    }

    /** Returns why a person in these groups lacks the right, as a sentence; empty if the rules allow it. */
    public Optional<String> refusal(ClusterRight right, Collection<String> groups) {
        if (groups.stream().anyMatch(EXEMPT::contains)) {
            return Optional.empty();
        }
        return reservationsOf(right)
                .filter(reservation -> Collections.disjoint(reservation.groups(), groups))
                .findFirst()
                .map(unmet -> "Only members of %s may %s on %s."
                        .formatted(String.join(" or ", unmet.groups()), right.activity(), unmet.cluster()));
    }

    /**
     * Returns why an editor may not start a plan-only run; empty if they may. Such a run sends the editor's read-only
     * commands, so it is allowed only where the editor could have a timer send them without anybody else.
     */
    public Optional<String> editorPlanRefusal(String clusterOrSite) {
        if (secondPerson) {
            return Optional.of(
                    "%s requires a second person, so editors cannot start a plan-only run there. Ask an operator."
                            .formatted(clusterOrSite));
        }
        return refusal(ClusterRight.START, TIMER_GROUPS)
                .map(why -> why + " Editors can start a plan-only run only if approval.start includes 'timer'.");
    }

    /**
     * Says who may answer a task of these candidate groups; empty if the task names none and the rules do not either.
     */
    public String whoMayAnswer(List<String> candidates) {
        String members = reservationsOf(ClusterRight.ANSWER)
                .map(reservation -> " in " + String.join(" or ", reservation.groups()))
                .distinct()
                .collect(Collectors.joining(", and"));
        if (candidates.isEmpty()) {
            return members.isEmpty() ? "" : "Only people%s may answer.".formatted(members);
        }
        return "Any %s%s may answer.".formatted(String.join(" or ", candidates), members);
    }

    /** Returns each group that a reservation of this right names; empty if the right is left to the roles. */
    public List<String> groupsOf(ClusterRight right) {
        return reservationsOf(right)
                .flatMap(reservation -> reservation.groups().stream())
                .distinct()
                .toList();
    }

    private Stream<Reservation> reservationsOf(ClusterRight right) {
        return reservations.stream().filter(reservation -> reservation.right() == right);
    }
}
