package io.quiesce.stacks.openvstorage.steps.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.RebootPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.volumes.Dtl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of the pre-flight checks before a shutdown or a reboot, stored as the plan of the run.
 *
 * @param findings the findings that a person should read before approving
 * @param services the units that ran on each node, for the restart
 * @param roles the role of each node that was up
 * @param known the problems that existed before the shutdown, see {@link PreflightReadings#problemKeys}
 * @param withLog the keys of the volumes that had a transaction log; empty in older plans
 * @param reboot null unless the plan's one node is rebooted instead of powered off
 * @param autostart the guests that libvirt starts at boot, whether they ran or not; a stored plan may lack them
 */
public record ShutdownPreflightResult(
        ShutdownPlan plan,
        List<Finding> findings,
        Map<String, List<String>> services,
        Map<String, String> roles,
        List<String> known,
        List<String> withLog,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RebootPlan reboot,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<MachineToStop> autostart)
        implements PreflightResult.WithPlan {

    public static final String REBOOT = "open-vstorage-reboot-node";

    public ShutdownPreflightResult {
        findings = List.copyOf(findings);
        services = Map.copyOf(services);
        roles = Map.copyOf(roles);
        known = List.copyOf(known);
        withLog = withLog == null ? List.of() : List.copyOf(withLog);
    }

    public static ShutdownPreflightResult of(ShutdownPlan plan, List<Finding> findings, PreflightReadings preflight) {
        Map<String, List<String>> services = new TreeMap<>();
        Map<String, String> roles = new TreeMap<>();
        preflight.facts().forEach((target, facts) -> {
            List<String> running = facts.services().stream()
                    .filter(ServiceUnit::running)
                    .map(ServiceUnit::name)
                    .sorted()
                    .toList();
            services.put(target.node(), running);
            facts.role().ifPresent(role -> roles.put(target.node(), role.word()));
        });
        return new ShutdownPreflightResult(
                plan,
                findings,
                services,
                roles,
                List.copyOf(preflight.problemKeys()),
                Dtl.withLog(preflight.volumeSample()),
                null,
                preflight.facts().keySet().stream()
                        .flatMap(node -> preflight.guestsOn(node).stream())
                        .filter(MachineToStop::autostart)
                        .toList());
    }

    public ShutdownPreflightResult withReboot(RebootPlan rebootPlan) {
        return new ShutdownPreflightResult(plan, findings, services, roles, known, withLog, rebootPlan, autostart);
    }

    /** Returns the guests that libvirt starts when this node boots. Without that list, only those that ran are known. */
    public List<MachineToStop> startedAtBootOf(String node) {
        return (autostart == null ? plan.machines() : autostart)
                .stream()
                        .filter(guest -> guest.autostart() && guest.node().equals(node))
                        .toList();
    }

    /** Returns the approved plan of a run that reboots a node; empty for a run of any other runbook. */
    public static Optional<ShutdownPreflightResult> findApprovedReboot(Run run) {
        return Originals.isOriginalOrCopy(run.lock().runbook(), REBOOT)
                ? Optional.of(run.approvedPlan(ShutdownPreflightResult.class))
                : Optional.empty();
    }

    @Override
    public String hash() {
        return reboot == null ? plan.hash() : reboot.hash(plan);
    }

    @Override
    public List<PlannedAction> actions() {
        return reboot == null ? plan.actions() : reboot.actions(plan);
    }

    @Override
    public boolean isInScope(NodeScope scope, String node) {
        return switch (scope) {
            case POWERED_OFF ->
                Stream.of(plan.extras(), plan.masters(), plan.backends())
                        .flatMap(List::stream)
                        .anyMatch(planned -> planned.node().equals(node));
            case GUEST_HOSTS -> !plan.coversOneNode() || plan.server().equals(node);
            default -> scope == NodeScope.CLUSTER;
        };
    }
}
