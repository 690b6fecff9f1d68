package io.quiesce.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.command.Target;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.plan.Naming;
import io.quiesce.runbooks.TaskQuestions;
import io.quiesce.transcript.Superseded;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.DatabaseTrouble;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.TaskService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Answers <i>Resolve failure</i> with "retry" once the nodes are in the state that the failed step needed. Leaves a
 * claimed task alone, because its assignee may be preparing the nodes for another answer.
 *
 * <p>Runs while the task is open; no diagram uses it. To be safe without a person, it retries only a few times. A node
 * counts as off only if its power control says so, since a hung or rebooting host can look off.
 */
@Component
final class RetryOnceMended implements Step {

    private static final Logger log = LoggerFactory.getLogger(RetryOnceMended.class);

    /** The user name and the group under which Quiesce answers. */
    private static final String ITSELF = "Quiesce";

    private static final String OPERATOR = "operator";
    private static final String RETRY = "retry";
    private static final int MOST_RETRIES = 3;

    /** The time limit for automatic retries. Operators do not expect a run to resume by itself hours later. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private final TaskQuestions questions;
    private final Leases leases;
    private final StillThere stillThere;
    private final Transcript transcript;
    private final TaskService tasks;
    private final FormService forms;
    private final IdentityService identity;
    private final DrainSettings settings;
    private final ObjectMapper json;
    private final Clock clock;

    RetryOnceMended(
            TaskQuestions questions,
            Leases leases,
            StillThere stillThere,
            Transcript transcript,
            TaskService tasks,
            FormService forms,
            IdentityService identity,
            DrainSettings settings,
            ObjectMapper json,
            Clock clock) {
        this.questions = questions;
        this.leases = leases;
        this.stillThere = stillThere;
        this.transcript = transcript;
        this.tasks = tasks;
        this.forms = forms;
        this.identity = identity;
        this.settings = settings;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        try {
            return look(assignment);
        } catch (Superseded overtaken) {
            throw overtaken;
        } catch (RuntimeException e) {
            if (DatabaseTrouble.of(e).isPresent()) {
                throw e;
            }
            log.warn("run {}: a person has to answer, since Quiesce could not: {}", assignment.rootId(), e.toString());
            return Outcome.done();
        }
    }

    private Outcome look(Assignment assignment) {
        String task = assignment.input("task");
        Failure failure = failure(assignment.input("failure"));
        Optional<Lease> lease = leases.ofRunIfAny(assignment.rootId());
        Duration waited = Duration.between(assignment.since(), Instant.now(clock));
        if (lease.isEmpty()
                || waited.compareTo(LONGEST) > 0
                || !offersRetry(task)
                || retries(assignment.rootId(), failure.step()) >= MOST_RETRIES) {
            return Outcome.done();
        }
        if (assignment.round() == 0 || isClaimed(task)) {
            return Outcome.again(settings.lookEvery());
        }
        List<Target> nodes = Stream.of(failure.silent(), failure.notDown())
                .flatMap(List::stream)
                .map(node -> new Target(lease.get().cluster(), node))
                .toList();
        Collection<Sighting> seen = stillThere.ask(nodes, assignment.runner()).values();
        if (seen.stream()
                .anyMatch(node -> node.isLockedOut() || !failure.notDown().isEmpty() && node.isDownByNetworkAlone())) {
            // a power control may lock the account after repeated failed logins
            return Outcome.done();
        }
        if (!isMended(failure, seen)) {
            return Outcome.again(settings.lookEvery());
        }
        transcript.write(() -> retry(task, change(failure)));
        return Outcome.done();
    }

    private boolean isClaimed(String task) {
        return tasks.createTaskQuery().taskId(task).taskAssigned().count() > 0;
    }

    /** False if the form has extra fields, or if a retry needs a second person. */
    private boolean offersRetry(String task) {
        return questions
                .of(task, "", List.of())
                .filter(question -> question.fields().isEmpty())
                .stream()
                .flatMap(question -> question.choices().stream())
                .anyMatch(choice -> choice.value().equals(RETRY) && !choice.force());
    }

    /** Counts the automatic retries of a step. A retry whose form named no step counts for every step. */
    private long retries(String rootId, String step) {
        return transcript.shownWhen(rootId, RETRY, ITSELF).stream()
                .map(this::failureShown)
                .filter(shown -> shown.isEmpty() || shown.equals(step))
                .count();
    }

    static boolean isMended(Failure failure, Collection<Sighting> seen) {
        return seen.stream().allMatch(failure.notDown().isEmpty() ? Sighting::answers : Sighting::isProvedOff);
    }

    static String change(Failure failure) {
        List<String> off = failure.notDown();
        List<String> up = failure.silent();
        return off.isEmpty()
                ? "%s %s again.".formatted(Naming.all(up), Naming.verb(up.size(), "answers", "answer"))
                : "%s %s off now.".formatted(Naming.all(off), Naming.verb(off.size(), "is", "are"));
    }

    private void retry(String task, String comment) {
        identity.setAuthentication(ITSELF, List.of(OPERATOR));
        try {
            forms.submitTaskForm(task, Map.of("decision", RETRY, "comment", comment));
        } finally {
            identity.clearAuthentication();
        }
    }

    private String failureShown(String shown) {
        try {
            return json.readTree(shown).path("failure").path("step").asText();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("what a decision was about cannot be read", e);
        }
    }

    private Failure failure(String text) {
        try {
            return json.readValue(text, Failure.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a failure cannot be read: " + text, e);
        }
    }
}
