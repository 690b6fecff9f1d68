package io.quiesce.web.visitor;

import io.quiesce.core.basics.Administrators;
import java.util.Set;

/** Something that only some groups may do on our pages. Administrators have every privilege. */
public enum Privilege {
    SEE_FRONT_PAGE(
            "Only operators, approvers, auditors, editors and administrators may view this page.",
            "operator",
            "approver",
            "auditor",
            "editor"),
    SEE_RUNS(
            "Only operators, approvers, auditors and administrators may view runs.", "operator", "approver", "auditor"),
    SEE_AUDIT("Only auditors and administrators may view the audit log.", "auditor"),
    START("Only operators and administrators may start a run.", "operator"),
    /** Includes reading those runs. Operators start plan-only runs with {@link #START}. */
    PLAN_AS_EDITOR("Only operators, editors and administrators may start a plan-only run.", "editor"),
    ABORT("Only operators and administrators may abort a run.", "operator"),
    STEER_SERIES("Only operators and administrators may pause a series or skip its nodes.", "operator"),
    RETRY("Only operators and administrators may retry a stuck step.", "operator"),
    CHECK("Only operators, approvers and administrators may check the state of a cluster.", "operator", "approver"),
    ASK_IN_ADVANCE(
            "Only operators, approvers and administrators may request an approval in advance.", "operator", "approver"),
    WITHDRAW(
            "Only operators, approvers and administrators may withdraw an approval in advance.",
            "operator",
            "approver"),
    HOLD("Only operators, approvers and administrators may place or lift a hold.", "operator", "approver"),
    REPORT_POWER_FAILURE(
            "Only power supplies, operators and administrators may report a power failure.", "powersupply", "operator"),
    GIVE_BACK("Only administrators may release a cluster lock."),
    TEST_NOTICES("Only administrators may send a test notification.");

    private final String refusal;
    private final Set<String> groups;

    Privilege(String refusal, String... groups) {
        this.refusal = refusal;
        this.groups = Set.of(groups);
    }

    boolean isGrantedTo(String group) {
        return groups.contains(group) || Administrators.GROUPS.contains(group);
    }

    String refusal() {
        return refusal;
    }
}
