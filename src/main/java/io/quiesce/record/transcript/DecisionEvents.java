package io.quiesce.record.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Turns the stored decisions of one run into audit events, whichever release stored them. */
public final class DecisionEvents {

    /** The choices that go on past a failure or an unfinished wait. */
    static final Set<String> OVERRIDING = Set.of(Decision.SKIP, Decision.PROCEED, "accept");

    /**
     * Matches a host's output in the name of an object, to keep it out of the audit log. A check without named objects
     * uses its whole message as the name, as in "Disks on db-2: 1 has failed".
     */
    private static final Pattern QUOTE = Pattern.compile("(?s): \\S*\\s.*");

    private static final int NAMED = 5;

    private final JdbcClient jdbc;
    private final String runId;
    private final List<Decision> decisions;
    private final boolean quotesWhatWasShown;

    /** An event, and when it happened. */
    public record DatedEvent(Instant at, AuditEvent event) {}

    /** @param taskId empty for a decision on the page of the run, such as an abort */
    private record Row(
            Instant at,
            String taskId,
            String task,
            Question question,
            String person,
            String choice,
            String label,
            String comment,
            String shown,
            String forceRequest) {

        /** Returns the objects of a request for force as both people saw them; none for any other answer. */
        List<String> forced() {
            List<String> names = new ArrayList<>();
            for (JsonNode object :
                    Json.parse(forceRequest).orElse(MissingNode.getInstance()).path("what")) {
                String name = QUOTE.matcher(object.path("what").asText("")).replaceFirst("");
                String node = object.path("node").asText("");
                names.add(node.isEmpty() || name.isEmpty() || name.equals(node) ? name : name + " on " + node);
            }
            return names.contains("") ? List.of() : names.stream().distinct().toList();
        }

        JsonNode shown(String variable) {
            return Json.parse(shown).orElse(MissingNode.getInstance()).path(variable);
        }

        /** The name of the step that failed, or of the wait; empty if the form showed neither. */
        String place() {
            return shown("failure")
                    .path("step")
                    .asText(shown("drain").path("title").asText(""));
        }

        /** How many objects a wait was still waiting for; empty for any other question. */
        String left() {
            return shown("failure").has("step")
                    ? ""
                    : shown("drain").path("left").asText("");
        }

        AuditEvent event(AuditKind kind, String text) {
            return AuditEvent.of(kind, person, text).withComment(comment).with("choice", choice);
        }
    }

    /**
     * Names warnings by their codes and objects by their keys, as a migration needs it.
     *
     * @param decisions all decisions of the run
     */
    public DecisionEvents(JdbcClient jdbc, String runId, List<Decision> decisions) {
        this(jdbc, runId, decisions, false);
    }

    private DecisionEvents(JdbcClient jdbc, String runId, List<Decision> decisions, boolean quotesWhatWasShown) {
        this.quotesWhatWasShown = quotesWhatWasShown;
        this.jdbc = jdbc;
        this.runId = runId;
        this.decisions = decisions;
    }

    /** Returns a copy that also quotes warnings and forced objects as the plan and the question showed them. */
    public DecisionEvents quotingWhatWasShown() {
        return new DecisionEvents(jdbc, runId, decisions, true);
    }

    /** Returns the event of one of the run's rows in the table of decisions. */
    public DatedEvent toEvent(long no) {
        Row row = row("no = ?", no).orElseThrow();
        return new DatedEvent(row.at(), event(row).withRun(runId));
    }

    private AuditEvent event(Row row) {
        if (row.taskId().isEmpty()) {
            return onPage(row);
        }
        if (row.question() == Question.CONFIRM_FORCE) {
            return row.choice().equals("confirm") ? confirmation(row) : refusal(row);
        }
        if (row.question() == Question.APPROVE_PLAN) {
            return row.choice().equals("approve") ? approval(row) : row.event(AuditKind.DECISION, "Rejected the plan");
        }
        Optional<Decision> decision = find(each -> each.taskId().equals(row.taskId()));
        DecisionScope scope = decision.map(Decision::scope).orElse(DecisionScope.NONE);
        if (decision.filter(Decision::forceful).isPresent()) {
            return withScope(row.event(AuditKind.FORCE_REQUESTED, "Asked to force " + choice(row, scope)), row, scope);
        }
        String text = row.choice().equals(Decision.SKIP) && !scope.objects().isEmpty()
                ? "Skipped " + names(scope) + circumstances(row)
                : "Chose " + choice(row, scope);
        AuditEvent event = withScope(row.event(AuditKind.DECISION, text), row, scope);
        return OVERRIDING.contains(row.choice()) ? event.asForced() : event;
    }

    private static AuditEvent onPage(Row row) {
        return switch (row.choice()) {
            case "abort" -> row.event(AuditKind.RUN_ABORTED, "Aborted the run");
            case "pause" -> row.event(AuditKind.DECISION, "Asked for a pause");
            case "resume" -> row.event(AuditKind.DECISION, "Withdrew the request for a pause");
            case "stop" -> row.event(AuditKind.DECISION, "Chose to stop the series after a failed patch");
            case "continue" ->
                row.event(AuditKind.DECISION, "Chose to continue the series after a failed patch")
                        .asForced();
            case "requeue" -> row.event(AuditKind.DECISION, "Queued a skipped part of the series again");
            case Decision.SKIP ->
                row.event(AuditKind.DECISION, "Skipped a part of the series").asForced();
            default -> row.event(AuditKind.DECISION, "Chose '%s'".formatted(row.choice()));
        };
    }

    /** Names accepted findings twice: by code for programs, and as the plan has worded them. */
    private AuditEvent approval(Row row) {
        JsonNode plan = row.shown("planView");
        List<String> accepted = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        for (JsonNode finding : plan.path("findings")) {
            if (finding.path("severity").asText().equals("needs consent")) {
                accepted.add((finding.path("code").asText("") + " "
                                + finding.path("subject").asText(""))
                        .strip());
                sentences.add(finding.path("subject").asText("") + ": "
                        + finding.path("text").asText(""));
            }
        }
        String warnings = accepted.size() == 1 ? "a warning" : accepted.size() + " warnings";
        AuditEvent event = row.event(
                        AuditKind.PLAN_APPROVED,
                        accepted.isEmpty() ? "Approved the plan" : "Approved the plan and accepted " + warnings)
                .with("startedBy", plan.path("startedBy").asText(""))
                .with("accepted", String.join(", ", accepted))
                .with("warnings", quotesWhatWasShown ? String.join(" ", sentences) : "");
        return accepted.isEmpty() ? event : event.asForced();
    }

    /** One event holds the request and its confirmation. Its person is the one who asked. */
    private AuditEvent confirmation(Row second) {
        Optional<Decision> decision = find(each -> each.confirmation()
                .filter(confirmation -> confirmation.taskId().equals(second.taskId()))
                .isPresent());
        DecisionScope scope = decision.map(Decision::scope).orElse(DecisionScope.NONE);
        Row first = decision.flatMap(request -> row("task_id = ?", request.taskId()))
                .orElseGet(() -> requestAsShown(second));
        AuditEvent event = first.event(AuditKind.FORCED, "Forced " + choice(first, scope))
                .withSecondPerson(second.person())
                .with("secondComment", second.comment())
                .with("requestedAt", decision.isPresent() ? first.at() : "")
                .asForced();
        return withScope(event, first, scope);
    }

    private static AuditEvent refusal(Row second) {
        Row first = requestAsShown(second);
        String verb = first.person().equals(second.person()) ? "Withdrew the request" : "Refused";
        return second.event(AuditKind.FORCE_REFUSED, "%s to force '%s'".formatted(verb, first.choice()))
                .with("requestedBy", first.person());
    }

    private static Row requestAsShown(Row second) {
        JsonNode force = second.shown("force");
        String person = force.path("askedBy").asText("");
        String choice = force.path("choice").asText("");
        return new Row(
                second.at(),
                "",
                "",
                Question.CUSTOM,
                person,
                choice,
                "",
                force.path("comment").asText(""),
                "{}",
                "");
    }

    private String choice(Row row, DecisionScope scope) {
        String choice = "'%s'".formatted(row.label().isEmpty() ? row.choice() : row.label());
        return (scope.objects().isEmpty()
                        ? choice
                        : choice + " for "
                                + (!quotesWhatWasShown || row.forced().isEmpty()
                                        ? names(scope)
                                        : Naming.firstFew(
                                                row.forced().stream()
                                                        .map(DecisionEvents::withoutId)
                                                        .toList(),
                                                NAMED)))
                + circumstances(row);
    }

    /** Removes the UUID that follows an object's name. The event's details still have it. */
    private static String withoutId(String thing) {
        return thing.replaceFirst(", \\S*\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "");
    }

    private static String circumstances(Row row) {
        return (row.place().isEmpty() ? "" : " at '%s'".formatted(row.place()))
                + (row.left().isEmpty() ? "" : ", with %s left".formatted(row.left()));
    }

    private static String names(DecisionScope scope) {
        return Naming.firstFew(objects(scope), NAMED);
    }

    private static List<String> objects(DecisionScope scope) {
        return scope.objects().stream()
                .map(object -> QUOTE.matcher(object).replaceFirst(""))
                .distinct()
                .sorted()
                .toList();
    }

    private AuditEvent withScope(AuditEvent event, Row row, DecisionScope scope) {
        return event.withNode(onlyNode(scope.objects()))
                .with("task", row.task())
                .with("step", scope.step())
                .with("at", row.place())
                .with("left", row.left())
                .with(
                        "objectCount",
                        scope.objects().isEmpty() ? "" : scope.objects().size())
                .with("objects", String.join(", ", objects(scope)));
    }

    /** Returns the empty text unless the decision is about one object, and the run knows that as a node. */
    private String onlyNode(Set<String> objects) {
        return objects.size() != 1
                ? ""
                : jdbc.sql("select node from command where root_id = ? and node = ? fetch first 1 rows only")
                        .params(runId, objects.iterator().next())
                        .query(String.class)
                        .optional()
                        .orElse("");
    }

    private Optional<Decision> find(Predicate<Decision> wanted) {
        return decisions.stream().filter(wanted).reduce((earlier, later) -> later);
    }

    private Optional<Row> row(String condition, Object value) {
        return jdbc.sql("select * from decision where root_id = ? and %s fetch first 1 rows only".formatted(condition))
                .params(runId, value)
                .query(DecisionEvents::read)
                .optional();
    }

    private static Row read(ResultSet row, int index) throws SQLException {
        String task = row.getString("task");
        return new Row(
                row.getObject("decided_at", OffsetDateTime.class).toInstant(),
                row.getString("task_id"),
                task,
                Optional.ofNullable(row.getString("question"))
                        .flatMap(Question::named)
                        .orElseGet(() -> Question.recordedAt(task)),
                row.getString("person"),
                row.getString("choice"),
                Objects.toString(row.getString("choice_label"), ""),
                row.getString("comment_text"),
                row.getString("shown"),
                Objects.toString(row.getString("force_request"), ""));
    }
}
