package io.quiesce.vxvm;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.needsConsent;

import io.quiesce.plan.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * VCS as one node sees it.
 *
 * @param systems the state of each system, such as {@code RUNNING} or {@code LEAVING}
 * @param groups all service groups
 * @param troubles resources that wait for an administrator or cannot be taken offline
 * @param engineShutdown the cluster's attribute {@code EngineShutdown}
 * @param deporting resources whose {@code CVMDeportOnOffline} is 1
 */
public record Vcs(
        Map<String, String> systems,
        List<ServiceGroup> groups,
        List<Trouble> troubles,
        String engineShutdown,
        List<String> deporting) {

    public Vcs {
        systems = Map.copyOf(systems);
        groups = List.copyOf(groups);
        troubles = List.copyOf(troubles);
        deporting = List.copyOf(deporting);
    }

    /**
     * A resource that VCS has given up on, or that has a flag unknown to Quiesce.
     *
     * @param state {@code ADMIN_WAIT}, {@code UNABLE_TO_OFFLINE}, or the unknown flag
     */
    public record Trouble(String resource, String system, String state) {

        Finding finding() {
            return AttributeTable.isKnownFlag(state)
                    ? blocks(resource, VcsSentences.givenUp(system, state))
                    : needsConsent(resource, VcsSentences.unknownFlag(system, state));
        }

        /** Describes the trouble as a clause for a longer sentence. */
        String clause() {
            return AttributeTable.isKnownFlag(state)
                    ? "VCS has given up on %s on %s (%s)".formatted(resource, system, state)
                    : "VCS says that %s on %s is %s".formatted(resource, system, state);
        }
    }

    public Optional<ServiceGroup> group(String name) {
        return groups.stream().filter(group -> group.name().equals(name)).findFirst();
    }

    /** Returns the service group that holds the CVMCluster resource. */
    public Optional<ServiceGroup> cvm() {
        return groups.stream().filter(ServiceGroup::isCvm).findFirst();
    }

    /** False for a group that VCS does not know. */
    public boolean isOffline(String name, String system) {
        return group(name).filter(group -> group.isOffline(system)).isPresent();
    }

    public boolean isMoving(String name, String system) {
        return group(name).filter(group -> group.isMoving(system)).isPresent();
    }
}
