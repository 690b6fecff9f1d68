package io.quiesce.app.cli.client;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Text;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.basics.ContinuationLines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows one run to its end, and puts its questions to the person at the terminal. */
final class Follower {

    /** What {@code run} and {@code follow} print as JSON. */
    record Result(RunDetail detail, List<Question> questions) {}

    private final Console console;
    private final QuiesceClient quiesceClient;
    private final String runId;
    private final Polling polling;
    private final RunLog log;
    private final Map<String, Dialogue> printed = new HashMap<>();

    Follower(Console console, QuiesceClient quiesceClient, String runId) {
        this.console = console;
        this.quiesceClient = quiesceClient;
        this.runId = runId;
        this.polling = new Polling(console);
        this.log = new RunLog(console);
    }

    /**
     * Returns the exit code.
     *
     * @param noWait whether to return when the run needs a person who cannot be asked here
     */
    int follow(boolean noWait) {
        Thread onCtrlC = new Thread(() -> console.note("\nThe run continues." + howToGoOn()));
        Runtime.getRuntime().addShutdownHook(onCtrlC);
        try {
            Result result = untilEnd(noWait);
            console.document(result);
            return result.detail().settled() ? exitCode(result.detail().run().status()) : Exit.FAULT;
        } catch (RequestFailedException e) {
            throw CliException.fault(e.getMessage() + "\nThe run was not aborted." + howToGoOn());
        } finally {
            remove(onCtrlC);
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
            // Ctrl-C came first, and the hook is running
        }
    }

    static int exitCode(RunStatus status) {
        return status == RunStatus.done || status == RunStatus.done_with_remarks ? Exit.OK : Exit.FAULT;
    }

    private String howToGoOn() {
        return "\n  Follow it: " + quiesceClient.command("follow " + runId) + "\n  Abort it:  "
                + quiesceClient.command("abort " + runId + " --reason TEXT");
    }

    private Result untilEnd(boolean noWait) {
        while (true) {
            RunDetail detail = polling.read(() -> quiesceClient.run(runId));
            log.update(detail);
            if (detail.settled()) {
                log.printEnd(detail);
                return new Result(detail, List.of());
            }
            RunStatus status = detail.run().status();
            List<Question> questions = status == RunStatus.waiting || status == RunStatus.stuck
                    ? polling.read(() -> quiesceClient.questions(runId))
                    : List.of();
            boolean asked = putToPerson(questions);
            boolean stuck = status == RunStatus.stuck || !detail.incidents().isEmpty();
            if (noWait && !asked && (stuck || !questions.isEmpty())) {
                console.note("The run needs attention." + howToGoOn());
                return new Result(detail, questions);
            }
            polling.pause();
        }
    }

    /** Prints new questions, and asks the first one that can be asked. Returns whether there was one. */
    private boolean putToPerson(List<Question> questions) {
        if (!questions.isEmpty()) {
            // a question that comes back is printed again, since another one is on the screen by then
            printed.keySet().retainAll(questions.stream().map(Dialogue::key).toList());
        }
        for (Question question : questions) {
            Dialogue dialogue = printed.get(Dialogue.key(question));
            if (dialogue == null) {
                dialogue = polling.read(() -> Dialogue.print(console, quiesceClient, question));
                printed.put(Dialogue.key(question), dialogue);
                if (!dialogue.canAsk()) {
                    console.note("Waiting for an answer to '%s', in the browser or with:\n  %s"
                            .formatted(ContinuationLines.marked(question.title()), dialogue.command()));
                }
            }
            if (dialogue.canAsk()) {
                ask(question, dialogue);
                polling.expectChange();
                return true;
            }
        }
        return false;
    }

    private void ask(Question question, Dialogue dialogue) {
        Optional<AnswerRequest> answer = dialogue.ask();
        if (answer.isEmpty()) {
            if (console.interactive()) {
                console.line("The question was closed or has changed. Nothing was sent.");
            } else {
                console.line("The question stays open. Answer it in the browser, or with:");
                console.line("  ", dialogue.command());
            }
            return;
        }
        try {
            quiesceClient.answer(question, answer.get());
            console.line();
        } catch (RequestFailedException e) {
            // the next round shows whether the question is still open
            String.valueOf(e.getMessage()).lines().map(Text::bad).forEach(console::line);
        }
    }
}
