package io.quiesce.app.cli.client;

import io.quiesce.core.api.Check;
import io.quiesce.core.api.ClusterEntry;
import io.quiesce.core.api.Field;
import io.quiesce.core.api.HoldEntry;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Question.Choice;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.api.RunbookEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** What the API says about the run {@code r1} on the cluster {@code racks}. */
final class Bodies {

    private static final Instant AT = Instant.parse("2027-01-31T05:30:00Z");

    static final List<RunbookEntry> RUNBOOKS = List.of(new RunbookEntry(
            "hosts-reboot",
            "Reboot",
            "",
            true,
            List.of(new Field("onlyNodes", "textfield", "Only", "", false, List.of(), ""))));

    private Bodies() {}

    static RunEntry entry(RunStatus status) {
        return new RunEntry(
                "r1", "hosts-reboot", "Reboot", "racks", "", "ada", "patch day", status, AT, null, null, null);
    }

    static RunDetail run(RunStatus status) {
        return new RunDetail(
                entry(status),
                "It is " + status + ".",
                "It is " + status + ".",
                "",
                !status.isActive(),
                null,
                null,
                null,
                null,
                null,
                status == RunStatus.stuck ? List.of("The database is full.") : List.of(),
                List.of(),
                List.of(),
                List.of(new RunDetail.Activity("r1", "lock", "Lock cluster", "step", AT, AT.plusSeconds(2), false)),
                null,
                List.of(),
                null,
                null,
                List.of());
    }

    static Plan plan(String hash, boolean blocked) {
        Check clients = new Check(
                "Clients",
                "racks",
                "warning",
                "One client is left.",
                null,
                List.of(new Check.Item("ledger", "on c-1")),
                List.of(),
                null,
                "Stop it.",
                "");
        return new Plan(
                hash,
                "Reboot racks",
                "patch day",
                "ada",
                blocked,
                List.of(),
                List.of(new Plan.Finding(
                        blocked ? "blocks" : "needs consent", "racks", "One client is left.", null, false)),
                List.of(clients),
                List.of(new Plan.Step(1, "db-1", null, "Reboot the host", "change", null)),
                List.of(),
                List.of(),
                List.of(),
                Map.of("patch.sh", "apt-get upgrade"));
    }

    static Question approval(String hash, boolean mayAnswer) {
        return new Question(
                "r1",
                "",
                "t1",
                "approvePlan",
                "Approve plan",
                AT,
                List.of("approver"),
                "",
                mayAnswer,
                mayAnswer ? "" : "You are no approver.",
                List.of(),
                List.of(
                        new Choice("approve", "Approve", "", false, false, ""),
                        new Choice("reject", "Reject", "", false, true, "")),
                List.of(),
                null,
                hash,
                "now");
    }

    /** The child run {@code c1} asks. */
    static Question failure() {
        return failure(null);
    }

    static Question failedPatch() {
        return failure(new Field("series", "select", "After db-1", "", true, List.of("stop", "continue"), "stop"));
    }

    private static Question failure(Field skipField) {
        return new Question(
                "c1",
                "db-1",
                "t2",
                "resolveFailure",
                "Resolve failure",
                AT,
                List.of("operator"),
                "",
                true,
                "",
                List.of(new Question.Part("output", "Output", List.of("disk\033[2J full"), List.of(), List.of())),
                List.of(
                        new Choice("retry", "Retry", "", false, false, ""),
                        new Choice("skip", "Skip", "", false, true, ""),
                        new Choice("force", "Force", "", true, true, "There is no BMC.")),
                List.of(new Field("ticket", "textfield", "Ticket", "", true, List.of(), "")),
                skipField,
                null,
                null);
    }

    static Question withoutChoices() {
        return new Question(
                "r1",
                "",
                "t1",
                "",
                "Swap the disk",
                AT,
                List.of(),
                "",
                true,
                "",
                List.of(),
                List.of(),
                List.of(),
                null,
                null,
                null);
    }

    static ClusterEntry cluster(String state, boolean checking) {
        return cluster(state, checking, null);
    }

    static ClusterEntry cluster(String state, boolean checking, HoldEntry hold) {
        return new ClusterEntry(
                "racks", "hosts", state, false, "", AT, AT, checking, null, List.of(), List.of(), List.of(), List.of(),
                null, hold, null);
    }
}
