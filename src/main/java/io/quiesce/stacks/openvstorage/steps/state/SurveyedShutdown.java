package io.quiesce.stacks.openvstorage.steps.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.Surveyed;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import io.quiesce.stacks.openvstorage.shutdown.RebootPlan;
import io.quiesce.stacks.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.stacks.openvstorage.shutdown.Survey;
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
 * @param known the problems that existed before the shutdown, see {@link Survey#problemKeys}
 * @param withLog the keys of the volumes that had a transaction log; empty in the plan of an earlier release
 * @param reboot null unless the plan's one node is rebooted instead of powered off
 */
public record SurveyedShutdown(
        ShutdownPlan plan,
        List<Finding> findings,
        Map<String, List<String>> services,
        Map<String, String> roles,
        List<String> known,
        List<String> withLog,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RebootPlan reboot)
        implements Surveyed.WithPlan {

    public static final String REBOOT = "open-vstorage-reboot-node";

    public SurveyedShutdown {
        findings = List.copyOf(findings);
        services = Map.copyOf(services);
        roles = Map.copyOf(roles);
        known = List.copyOf(known);
        withLog = withLog == null ? List.of() : List.copyOf(withLog);
    }

    public static SurveyedShutdown of(ShutdownPlan plan, List<Finding> findings, Survey survey) {
        Map<String, List<String>> services = new TreeMap<>();
        Map<String, String> roles = new TreeMap<>();
        survey.facts().forEach((target, facts) -> {
            List<String> running = facts.services().stream()
                    .filter(ServiceUnit::running)
                    .map(ServiceUnit::name)
                    .sorted()
                    .toList();
            services.put(target.node(), running);
            facts.role().ifPresent(role -> roles.put(target.node(), role.word()));
        });
        return new SurveyedShutdown(
                plan,
                findings,
                services,
                roles,
                List.copyOf(survey.problemKeys()),
                Dtl.withLog(survey.volumeSample()),
                null);
    }

    public SurveyedShutdown withReboot(RebootPlan of) {
        return new SurveyedShutdown(plan, findings, services, roles, known, withLog, of);
    }

    /** Returns the approved plan of a run that reboots a node; empty for a run of any other runbook. */
    public static Optional<SurveyedShutdown> ofReboot(StepContext context) {
        return Originals.isOf(context.lease().runbook(), REBOOT)
                ? Optional.of(context.approvedPlan(SurveyedShutdown.class))
                : Optional.empty();
    }

    @Override
    public String hash() {
        return reboot == null ? plan.hash() : reboot.hash(plan);
    }

    @Override
    public List<PlannedAct> acts() {
        return reboot == null ? plan.acts() : reboot.acts(plan);
    }

    @Override
    public boolean mayChange(String bean, String node) {
        return switch (bean) {
            case "powerOffNodes" ->
                Stream.of(plan.extras(), plan.masters(), plan.backends())
                        .flatMap(List::stream)
                        .anyMatch(planned -> planned.node().equals(node));
            case "askVirtualMachinesToStop", "destroyVirtualMachines", "startVirtualMachines" ->
                !plan.ofOneServer() || plan.server().equals(node);
            default -> true;
        };
    }
}
