package io.quiesce.run.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.lock.ClusterLock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The whole plan of a run as an approver reads it. The components are the names that forms use. Those forms
 * hide a part that is absent, so a part that does not apply is null rather than empty.
 *
 * @param title completes "Plan: …"
 * @param others what the run means for the nodes that it leaves alone
 * @param from the state that a restart returns to; a plan that has it starts its {@code vms}, any other stops them
 * @param volumes the shared volumes that are open on the node
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PlanView(
        String title,
        String reason,
        String startedBy,
        String drainLimit,
        @Nullable String others,
        @Nullable String from,
        List<PlanRow> steps,
        List<ShownFinding> findings,
        @Nullable List<Guest> vms,
        @Nullable List<HeldVolume> volumes) {

    /** A virtual machine. State and autostart are known only before a shutdown. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Guest(
            String node,
            String name,
            @Nullable String state,
            @Nullable String autostart) {}

    /** One holder of an open volume. */
    public record HeldVolume(String volume, String holder, String kind) {}

    public PlanView {
        steps = List.copyOf(steps);
        findings = List.copyOf(findings);
        vms = vms == null ? null : List.copyOf(vms);
        volumes = volumes == null ? null : List.copyOf(volumes);
    }

    public static PlanView of(ClusterLock lock, String title, List<PlanRow> steps, List<Finding> findings) {
        String limit = Durations.text(Duration.parse(lock.setting("drainLimit")));
        List<ShownFinding> shown = findings.stream().map(ShownFinding::of).toList();
        return new PlanView(title, lock.reason(), lock.person(), limit, null, null, steps, shown, null, null);
    }

    public PlanView withOthers(String text) {
        return new PlanView(title, reason, startedBy, drainLimit, text, from, steps, findings, vms, volumes);
    }

    public PlanView withFrom(String text) {
        return new PlanView(title, reason, startedBy, drainLimit, others, text, steps, findings, vms, volumes);
    }

    public PlanView withGuests(List<Guest> guests) {
        return new PlanView(title, reason, startedBy, drainLimit, others, from, steps, findings, guests, volumes);
    }

    public PlanView withVolumes(List<HeldVolume> held) {
        return new PlanView(title, reason, startedBy, drainLimit, others, from, steps, findings, vms, held);
    }

    public PlanView with(List<PlanRow> allSteps, List<ShownFinding> allFindings) {
        return new PlanView(title, reason, startedBy, drainLimit, others, from, allSteps, allFindings, vms, volumes);
    }
}
