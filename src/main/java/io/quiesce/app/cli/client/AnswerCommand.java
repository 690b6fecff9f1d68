package io.quiesce.app.cli.client;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Receipt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "answer",
        description = {
            "Answer a run's question.",
            "Without an answer in the arguments, it prints the question, and asks on a terminal."
        })
public final class AnswerCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(index = "0", paramLabel = "RUN", description = "The id of the run.")
    private String runId = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "DECISION", description = "Such as approve or retry.")
    private @Nullable String decision;

    @Option(names = "--task", paramLabel = "ID", description = "Answer only this question.")
    private @Nullable String task;

    @Option(names = "--plan", paramLabel = "HASH", description = "The hash of the plan that you have read.")
    private @Nullable String planHash;

    @Option(
            names = "--comment",
            paramLabel = "TEXT",
            description = "A comment for the audit log. Some decisions require one.")
    private @Nullable String comment;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set another field of the question.")
    private Map<String, String> fields = new LinkedHashMap<>();

    @Mixin
    private ServerOptions options = new ServerOptions();

    AnswerCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        QuiesceClient quiesceClient = options.open(console);
        List<Question> open = quiesceClient.questions(quiesceClient.fullId(runId)).stream()
                .filter(question -> task == null || question.task().equals(task))
                .toList();
        if (open.isEmpty()) {
            throw CliException.fault(
                    "The run %s has no open question%s.".formatted(runId, task == null ? "" : " " + task));
        }
        boolean answerIsGiven = decision != null || comment != null || !fields.isEmpty();
        if (answerIsGiven) {
            Question question = only(open);
            return send(quiesceClient, question, given(quiesceClient, question));
        }
        for (Question question : open) {
            Dialogue dialogue = Dialogue.print(console, quiesceClient, question);
            if (dialogue.canAsk()) {
                return send(quiesceClient, question, dialogue.ask().orElseThrow(AnswerCommand::nothingSent));
            }
            console.line("To answer: ", dialogue.command());
        }
        console.document(open);
        return Exit.FAULT;
    }

    private static Question only(List<Question> open) {
        if (open.size() > 1) {
            throw CliException.usage("Several questions are open. Choose one:"
                    + open.stream()
                            .map(each -> "\n  --task %s  %s %s".formatted(each.task(), each.title(), each.node()))
                            .collect(Collectors.joining()));
        }
        return open.get(0);
    }

    private AnswerRequest given(QuiesceClient quiesceClient, Question question) {
        boolean hasChoices = !question.choices().isEmpty();
        List<String> choices = hasChoices
                ? question.choices().stream().map(Question.Choice::value).toList()
                : List.of(Dialogue.DONE);
        if (decision == null || !choices.contains(decision)) {
            throw CliException.usage("The question '%s' takes one of these decisions: %s."
                    .formatted(question.title(), String.join(", ", choices)));
        }
        return new AnswerRequest(
                hasChoices ? decision : null, comment, hashOfReadPlan(quiesceClient, question), Map.copyOf(fields));
    }

    private @Nullable String hashOfReadPlan(QuiesceClient quiesceClient, Question question) {
        if (planHash != null || question.planHash() == null) {
            return planHash;
        }
        if ("reject".equals(decision)) {
            return question.planHash();
        }
        if (!console.interactive()) {
            throw CliException.usage("An approval needs --plan HASH. Read the plan and its hash with: "
                    + quiesceClient.command("plan --run " + question.run()));
        }
        String printed = Dialogue.print(console, quiesceClient, question).printedPlan();
        if (console.askWhile("Send '" + decision + "' for this plan? [yes/no]", () -> true)
                .filter("yes"::equals)
                .isEmpty()) {
            throw nothingSent();
        }
        return printed;
    }

    private int send(QuiesceClient quiesceClient, Question question, AnswerRequest answer) {
        Receipt receipt = quiesceClient.answer(question, answer);
        console.line(receipt.text());
        console.document(receipt);
        return Exit.OK;
    }

    private static CliException nothingSent() {
        return CliException.fault("No answer was sent.");
    }
}
