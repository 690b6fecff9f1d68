package io.quiesce.runbooks;

import static io.quiesce.runbooks.AskedQuestion.APPROVE_PLAN;
import static io.quiesce.runbooks.AskedQuestion.CONFIRM_FORCE;
import static io.quiesce.runbooks.AskedQuestion.RESOLVE_FAILURE;
import static io.quiesce.runbooks.KeptForce.FORCE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.transcript.ForceToConfirm;
import io.quiesce.transcript.ForceToConfirm.ForcefulDecision;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.GivenByCall;
import io.quiesce.work.Work;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.delegate.DelegateTask;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.spin.json.SpinJsonNode;
import org.camunda.spin.plugin.variable.SpinValues;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Checks a person's answer at a user task and records the decision. The record includes the variables that the task's
 * form showed at that moment.
 */
@Component
final class DecisionCheck {

    private static final List<String> SHOWN = List.of(
            "drain",
            "failure",
            FORCE,
            "planHash",
            "planView",
            "services",
            "rabbit",
            "nodes",
            "controlsSaid",
            "differences",
            "taken");

    /** Variables that parallel steps set when a question has become needless, as when the drain has ended. */
    private static final List<String> CAUSE_GONE = List.of("drained", "nodesUp", "rabbitRuns", "healthy", "repairable");

    private static final String RETRY_ONCE_MENDED = "retryOnceMended";

    private final Transcript transcript;
    private final ForceToConfirm toConfirm;
    private final KeptForce keptForce;
    private final Leases leases;
    private final ObjectProvider<IdentityService> identity;
    private final List<DecisionRule> rules;
    private final Work work;
    private final ObjectMapper json;

    DecisionCheck(
            Transcript transcript,
            ForceToConfirm toConfirm,
            KeptForce keptForce,
            Leases leases,
            ObjectProvider<IdentityService> identity,
            List<DecisionRule> rules,
            Work work,
            ObjectMapper json) {
        this.transcript = transcript;
        this.toConfirm = toConfirm;
        this.keptForce = keptForce;
        this.leases = leases;
        this.identity = identity;
        this.rules = List.copyOf(rules);
        this.work = work;
        this.json = json;
    }

    private record Person(String name, Set<String> groups) {}

    void answered(DelegateTask task, Choices choices) {
        String rootId = TaskRun.of((TaskEntity) task);
        try {
            answered(rootId, task, choices, person());
        } catch (DecisionRefused refused) {
            throw refused.in(rootId);
        }
    }

    private void answered(String rootId, DelegateTask task, Choices choices, Person person) {
        String choice = text(task.getVariable("decision"));
        String comment = text(task.getVariable("comment")).strip();
        choices.refusal(task.getName(), choice, comment).ifPresent(why -> {
            throw new DecisionRefused(why);
        });
        String question = question(task);
        boolean confirms = question.equals(CONFIRM_FORCE);
        if (confirms) {
            Optional<String> asked = toConfirm.of(rootId).map(ForcefulDecision::person);
            SecondPerson second = new SecondPerson(task.getName(), asked);
            second.refusal(choice, person.name(), person.groups()).ifPresent(why -> {
                throw new DecisionRefused(why);
            });
            if (second.isWhoAsked(person.name())) {
                transcript.note(rootId, person.name(), "%s withdrew the request for force.".formatted(person.name()));
            }
        }
        askRules(rootId, task, question, choice, person);
        String shown = shown(rootId, task).toString();
        if (confirms) {
            toConfirm.answered(rootId);
        }
        if (choices.forceful().contains(choice)) {
            String force = force(task, choices, choice, comment, person.name()).toString();
            toConfirm.ask(rootId, new ForcefulDecision(person.name(), force));
            task.getExecution()
                    .getProcessInstance()
                    .setVariable(FORCE, SpinValues.jsonValue(force).create());
        }
        transcript.decided(rootId, task.getId(), question, person.name(), choice, comment, shown);
    }

    private void askRules(String rootId, DelegateTask task, String question, String choice, Person person) {
        Optional<Lease> lease = leases.ofRunIfAny(rootId);
        SecondPerson second = new SecondPerson(task.getName(), lease.map(Lease::person));
        String runbook = lease.map(Lease::runbook).orElse("");
        for (DecisionRule rule : rules) {
            if (rule.isFor(question, runbook)) {
                Optional<String> why = rule.needsSecondPerson(rootId, choice);
                Optional<String> refusal = second.refusal(choice, person.name(), person.groups());
                if (why.isPresent() && refusal.isPresent()) {
                    throw new DecisionRefused(why.get() + " " + refusal.get());
                }
                rule.answered(rootId, choice, person.name());
            }
        }
    }

    /**
     * Offers <i>Confirm force</i> also to the person who asked for force, who can withdraw the request there. For a
     * failure that may be temporary, starts background work that checks whether it has passed.
     */
    void opened(DelegateTask task) {
        // the variable may still hold a failure that is fixed, while the task asks about something else
        boolean showsFailure = TaskForm.of((TaskEntity) task)
                .map(form -> form.names("failure"))
                .orElse(true);
        if (question(task).equals(RESOLVE_FAILURE) && showsFailure) {
            JsonNode failure = tree(task.getVariable("failure"));
            if (!failure.path("silent").isEmpty() || !failure.path("notDown").isEmpty()) {
                work.beginBeside(
                        ((TaskEntity) task).getExecution(),
                        RETRY_ONCE_MENDED,
                        Map.of("task", task.getId(), "failure", failure.toString()));
            }
        }
        if (question(task).equals(CONFIRM_FORCE)) {
            toConfirm
                    .of(TaskRun.of((TaskEntity) task))
                    .map(ForcefulDecision::person)
                    .filter(person -> !person.isEmpty())
                    .ifPresent(task::addCandidateUser);
        }
    }

    /** Handles a task that closes unanswered. Writes a transcript note if the cause of the question has gone. */
    void withdrawn(DelegateTask task) {
        String rootId = TaskRun.of((TaskEntity) task);
        work.endBeside(((TaskEntity) task).getExecution(), RETRY_ONCE_MENDED);
        if (question(task).equals(CONFIRM_FORCE)) {
            toConfirm.answered(rootId);
        }
        if (CAUSE_GONE.stream().anyMatch(gone -> Boolean.TRUE.equals(task.getVariable(gone)))) {
            transcript.note(
                    rootId,
                    "The question '%s' closed by itself: the run goes on without an answer.".formatted(task.getName()));
        }
    }

    /** Returns the task's question. An approval counts as an editor's own question if no survey has made a plan. */
    static String question(DelegateTask task) {
        String question = AskedQuestion.of((TaskEntity) task);
        return question.equals(APPROVE_PLAN) && task.getVariable("planHash") == null
                ? task.getTaskDefinitionKey()
                : question;
    }

    private ObjectNode force(DelegateTask task, Choices choices, String choice, String comment, String person) {
        return json.createObjectNode()
                .put("askedBy", person)
                .put("choice", choice)
                .put("comment", comment)
                .put("cost", GivenByCall.to(task.getExecution(), Set.of("cost")).getOrDefault("cost", choices.cost()))
                .put("question", choices.question().isEmpty() ? task.getName() : choices.question())
                .set("what", concerned(task));
    }

    /** Returns a row for each target of the force: the rest of a drain, hanging nodes, or the broker to boot. */
    private JsonNode concerned(DelegateTask task) {
        return Stream.of(
                        tree(task.getVariable("drain")).path("rows"),
                        tree(task.getVariable("nodes")).path("rows"),
                        tree(task.getVariable("rabbit")).path("what"))
                .filter(JsonNode::isArray)
                .findFirst()
                .map(DecisionCheck::withDisks)
                .orElseGet(json::createArrayNode);
    }

    /** Puts the disk's name before each volume. Both people who decide know a volume by its disk. */
    private static JsonNode withDisks(JsonNode rows) {
        for (JsonNode row : rows) {
            String disk = row.path("disk").asText();
            if (!disk.isEmpty() && row instanceof ObjectNode known) {
                known.put("what", disk + ", " + row.path("what").asText());
            }
        }
        return rows;
    }

    private ObjectNode shown(String rootId, DelegateTask task) {
        Optional<TaskForm> form = TaskForm.of((TaskEntity) task);
        ObjectNode shown = json.createObjectNode();
        for (String name : SHOWN) {
            Object value = task.getVariable(name);
            if (value != null && form.map(text -> text.names(name)).orElse(true)) {
                shown.set(name, tree(value));
            }
        }
        if (question(task).equals(CONFIRM_FORCE)) {
            keptForce.text(rootId).ifPresent(text -> shown.set(FORCE, parsed(text)));
        }
        // the variables hold more than the form shows, so record the form's tables too
        form.map(TaskForm::tables).filter(tables -> !tables.isEmpty()).ifPresent(tables -> shown.set("tables", tables));
        return shown;
    }

    private JsonNode tree(@Nullable Object value) {
        return value instanceof SpinJsonNode node ? parsed(node.toString()) : json.valueToTree(value);
    }

    private JsonNode parsed(String text) {
        try {
            return json.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private Person person() {
        Authentication now = identity.getObject().getCurrentAuthentication();
        if (now == null || now.getUserId() == null) {
            return new Person("", Set.of());
        }
        List<String> groups = Optional.ofNullable(now.getGroupIds()).orElse(List.of());
        return new Person(now.getUserId(), new TreeSet<>(groups));
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }
}
