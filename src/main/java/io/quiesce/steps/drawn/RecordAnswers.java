package io.quiesce.steps.drawn;

import io.quiesce.core.api.RunDetail;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Record the answers of a check",
        internal = true,
        text =
                "Runs a read-only check once, and records each answer as a result of the run. If the run was started for "
                        + "some nodes, only those are asked.",
        check = CommandInputs.ChangeByDefault.class,
        parts = CheckInputs.class,
        sets = @Described.Sets(name = "allOk", text = "true if every answer is OK"),
        raisesStepFailed = false)
@Component
record RecordAnswers(CheckRunner runner, DeployedScripts scripts, StepResults results) implements Step {

    @Override
    public Outcome run(Run run) {
        CheckDefinition order = CheckInputs.read(run);
        RunScope scope = RunScope.of(run);
        String nodes = run.lock().settings().containsKey(NodeSelector.NODE) ? NodeSelector.NODE : order.nodes();
        List<CheckResult> answers = runner.run(
                        run,
                        run.step(),
                        order.command(),
                        order,
                        scope.targets(scope.remainingNodes(nodes)),
                        scripts.forStep(run))
                .results();
        long ok = answers.stream()
                .filter(answer -> answer.status() == CheckStatus.OK)
                .count();
        results.save(
                run.origin(),
                new ResultTable(
                        RunDetail.Answer.KIND,
                        order.command(),
                        "%d of %d OK".formatted(ok, answers.size()),
                        List.of(
                                ResultColumn.text("node", "Node"),
                                ResultColumn.text("status", "Result"),
                                ResultColumn.text("answer", "Answer")),
                        answers.stream().map(RecordAnswers::row).toList()));
        results.close(run.origin(), RunDetail.Answer.KIND);
        return Outcome.done(Map.of("allOk", ok == answers.size()));
    }

    private static ResultRow row(CheckResult answer) {
        String status = answer.status() == CheckStatus.OK
                ? "OK"
                : answer.status().name().toLowerCase(Locale.ROOT);
        return new ResultRow(
                answer.subject(),
                answer.subject(),
                answer.status() == CheckStatus.OK,
                "%s: %s".formatted(status, answer.sentence()),
                Map.of("node", answer.subject(), "status", status, "answer", answer.sentence()));
    }
}
