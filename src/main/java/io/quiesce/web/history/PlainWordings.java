package io.quiesce.web.history;

import io.quiesce.automation.notifications.NotificationQuestion;
import io.quiesce.automation.notifications.RunWording;
import io.quiesce.automation.notifications.RunWordings;
import io.quiesce.runbooks.questions.PlainQuestion;
import io.quiesce.runbooks.questions.TaskQuestions;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.RepositoryServiceImpl;
import org.camunda.bpm.engine.impl.pvm.PvmActivity;
import org.camunda.bpm.engine.impl.pvm.ReadOnlyProcessDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Gives runs, questions and steps the same names in notifications as on the front page. Call it outside a transaction,
 * because an unreadable form or diagram would cause a rollback. Thread-safe.
 */
@Component
public final class PlainWordings implements RunWordings {

    private static final Logger log = LoggerFactory.getLogger(PlainWordings.class);

    private final RunList runs;
    private final TaskQuestions questions;
    private final RepositoryService repository;
    private final IdentityService identity;

    PlainWordings(RunList runs, TaskQuestions questions, RepositoryService repository, IdentityService identity) {
        this.runs = runs;
        this.questions = questions;
        this.repository = repository;
        this.identity = identity;
    }

    @Override
    public Optional<RunWording> describeRun(String run) {
        return runs.find(run).map(PlainWordings::wording);
    }

    /** Uses the task's name if its form cannot be read, so that people still hear of the question. */
    @Override
    public NotificationQuestion question(String task, String name, String cluster) {
        try {
            // no person, groups or rights: they decide only who may answer, and checking them is slow
            return Visitor.bypassingRights(identity, () -> questions.findByTask(task, "", List.of()))
                    .map(question -> PlainQuestion.of(cluster, name, question))
                    .map(plain -> new NotificationQuestion(plain.sentence(), plain.detail()))
                    .orElseGet(() -> new NotificationQuestion(name, ""));
        } catch (RuntimeException unreadable) {
            log.warn("what the question {} asks cannot be read: {}", task, unreadable.toString());
            return new NotificationQuestion(name, "");
        }
    }

    /** Reads the diagram, because the history lacks steps that failed to start. An unnamed step goes by its id. */
    @Override
    public String step(String definition, String activity) {
        try {
            ReadOnlyProcessDefinition diagram = Visitor.bypassingRights(
                    identity, () -> ((RepositoryServiceImpl) repository).getDeployedProcessDefinition(definition));
            PvmActivity step = diagram.findActivity(activity.replace("#multiInstanceBody", ""));
            Object name = step == null ? null : step.getProperty("name");
            return name == null || name.toString().isBlank() ? activity : name.toString();
        } catch (RuntimeException unreadable) {
            log.warn("the diagram {} cannot be read: {}", definition, unreadable.toString());
            return activity;
        }
    }

    private static RunWording wording(RunFacts run) {
        return new RunWording(
                run.cluster(), run.node(), run.runbook().name(), Objects.requireNonNullElse(run.ending(), ""));
    }
}
