package io.quiesce.runs;

import io.quiesce.notices.KnownRuns;
import io.quiesce.runbooks.PlainQuestion;
import io.quiesce.runs.LiveRun.Facts;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Gives notices the same names for runs, questions and steps that the pages use. */
@Component
final class NoticedRuns implements KnownRuns {

    private final RunList runs;
    private final AskedPlainly summaries;
    private final StepNames steps;

    NoticedRuns(RunList runs, AskedPlainly summaries, StepNames steps) {
        this.runs = runs;
        this.summaries = summaries;
        this.steps = steps;
    }

    @Override
    public Optional<KnownRun> of(String run) {
        return runs.find(run).map(NoticedRuns::knownRun);
    }

    @Override
    public KnownQuestion question(String task, String name, String cluster) {
        PlainQuestion question = summaries.of(task, name, cluster);
        return new KnownQuestion(question.sentence(), question.detail());
    }

    @Override
    public String step(String definition, String activity) {
        return steps.of(definition, activity);
    }

    private static KnownRun knownRun(Facts run) {
        return new KnownRun(
                run.cluster(), run.node(), run.runbook().name(), Objects.requireNonNullElse(run.ending(), ""));
    }
}
