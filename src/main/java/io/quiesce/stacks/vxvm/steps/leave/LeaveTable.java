package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.Resync;
import io.quiesce.stacks.vxvm.cluster.Witness;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.probes.RecoveredBlocks;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects what the node and each remaining member reported after a leave. The verdict is the caller's. */
final class LeaveTable {

    static final String KIND = "leave";

    private static final String MEMBERSHIP = "Membership";
    private static final String UNREAD = "could not be read";
    private static final int MAX_NAMED = 5;
    private static final List<ResultColumn> COLUMNS = List.of(
            ResultColumn.text("node", "Node"),
            ResultColumn.text("check", "Check"),
            ResultColumn.time("seenAt", "Checked"),
            ResultColumn.text("status", "Result"));

    private final LeavePlan plan;
    private final Instant now;
    private final List<ResultRow> rows = new ArrayList<>();

    LeaveTable(LeavePlan plan, Reading<Member> node, Map<String, Reading<Member>> survivors, Instant now) {
        this.plan = plan;
        this.now = now.truncatedTo(ChronoUnit.MILLIS);
        node.asOptional()
                .ifPresentOrElse(this::addOwnView, () -> rows.add(row(plan.node(), MEMBERSHIP, false, UNREAD)));
        new TreeMap<>(survivors)
                .forEach((name, reading) -> reading.asOptional()
                        .ifPresentOrElse(
                                view -> addWitness(new Witness(name, view)),
                                () -> rows.add(row(name, MEMBERSHIP, false, UNREAD))));
    }

    private void addOwnView(Member view) {
        Membership membership = view.membership();
        boolean isOut = membership.state() == MembershipState.OUT;
        String reason = isOut && !membership.reason().isEmpty() ? "; reason: " + membership.reason() : "";
        boolean isExpected = reason.isEmpty() || membership.reason().equals(Membership.USER_INITIATED_STOP);
        rows.add(row(plan.node(), MEMBERSHIP, isOut && isExpected, membership.stateText() + reason));
    }

    private void addWitness(Witness witness) {
        Optional<String> distrust = witness.reasonToDistrust();
        if (distrust.isPresent()) {
            rows.add(row(witness.name(), MEMBERSHIP, false, "cannot confirm: " + distrust.get()));
            return;
        }
        boolean hasLeft = !witness.countsAsMember(plan.host()) && !witness.seesLeaving(plan.host());
        String members = witness.hosts(witness.view().membership().members());
        String report = "%s %s; members: %s".formatted(plan.node(), hasLeft ? "has left" : "has not left", members);
        rows.add(row(witness.name(), MEMBERSHIP, hasLeft, report));

        Set<String> begun = new TreeSet<>(Resync.statesByVolume(witness.view()).keySet());
        String none = begun.removeAll(plan.recovering()) ? "none, except those from before the leave" : "none";
        String resync = begun.isEmpty() ? none : "started for " + Naming.firstFew(begun, MAX_NAMED);
        rows.add(row(witness.name(), "Resynchronisation", begun.isEmpty(), resync));
    }

    /** Adds the recovered blocks before and after the leave, both by member and disk group. */
    void addCounters(Map<String, Map<String, Long>> before, Map<String, Map<String, Long>> after) {
        if (after.isEmpty() && !plan.survivors().isEmpty()) {
            rows.add(row("", "Recovered blocks", false, UNREAD));
        }
        new TreeMap<>(after).forEach((member, counts) -> {
            Map<String, Long> earlier = before.getOrDefault(member, Map.of());
            List<String> grown = RecoveredBlocks.grownGroups(earlier, counts, plan.recovering());
            new TreeMap<>(counts)
                    .forEach((group, blocks) -> rows.add(row(
                            member,
                            "Recovered blocks in " + group,
                            earlier.containsKey(group) && !grown.contains(group),
                            "%s before, %d after".formatted(Objects.toString(earlier.get(group), "unknown"), blocks))));
        });
    }

    ResultTable unverified() {
        return table(false, "the leave of %s is not verified".formatted(plan.node()));
    }

    ResultTable verified(boolean isClean) {
        return table(isClean, plan.node() + (isClean ? " left cleanly" : " left, but not cleanly"));
    }

    /** Adds a failed row unless the leave is clean. The verdict uses further facts, so all other rows might be OK. */
    private ResultTable table(boolean isClean, String summary) {
        List<ResultRow> all = new ArrayList<>(rows);
        if (!isClean) {
            all.add(0, row(plan.node(), "Clean leave", false, "not confirmed"));
        }
        return new ResultTable(KIND, "Leave", summary, COLUMNS, all);
    }

    private ResultRow row(String node, String check, boolean ok, String status) {
        return new ResultRow(
                node + "/" + check,
                node,
                ok,
                check + ": " + status,
                Map.of("node", node, "check", check, "seenAt", now.toString(), "status", status));
    }
}
