package io.quiesce.runs;

import io.quiesce.notices.NoticeQuestion;
import io.quiesce.notices.RunWording;
import io.quiesce.notices.RunWordings;
import io.quiesce.runbooks.PlainQuestion;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Gives notices the same names for runs, questions and steps that the pages use. */
@Component
final class NoticedRuns implements RunWordings {

    private final RunList runs;
    private final QuestionSummaries summaries;
    private final StepNames steps;

    NoticedRuns(RunList runs, QuestionSummaries summaries, StepNames steps) {
        this.runs = runs;
        this.summaries = summaries;
        this.steps = steps;
    }

    @Override
    public Optional<RunWording> of(String run) {
        return runs.find(run).map(NoticedRuns::wording);
    }

    @Override
    public NoticeQuestion question(String task, String name, String cluster) {
        PlainQuestion question = summaries.of(task, name, cluster);
        return new NoticeQuestion(question.sentence(), question.detail());
    }

    @Override
    public String step(String definition, String activity) {
        return steps.of(definition, activity);
    }

    private static RunWording wording(RunFacts run) {
        return new RunWording(
                run.cluster(), run.node(), run.runbook().name(), Objects.requireNonNullElse(run.ending(), ""));
    }
}
