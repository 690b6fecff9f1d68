package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.FilledLine;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Messenger;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunbookMessage;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.Placeholders;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import org.springframework.stereotype.Component;

@Described(
        name = "Notify people",
        keywords = {"notification", "mail", "webhook"},
        text = "Sends a notification to groups, by mail or webhook, and continues at once. It also names the cluster,"
                + " the reason, the run and who started it. If a mail server is down, it is sent again later. A note"
                + " of the run names a group without an address. The groups are also told how the run ends.",
        inputs = {
            @Described.Input(
                    name = "groups",
                    label = "Groups",
                    group = "Message",
                    text = "Names of groups, separated by commas, such as operator. The settings under "
                            + "quiesce.notices.groups say where each group is reached.",
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = "[A-Za-z0-9][A-Za-z0-9._-]*( *, *[A-Za-z0-9][A-Za-z0-9._-]*)*",
                    message = "is not a list of groups such as operator, approver",
                    defaultValue = "operator"),
            @Described.Input(
                    name = "text",
                    label = "Text",
                    group = "Message",
                    text = "The first line is the title. "
                            + InputHelp.PLACEHOLDERS
                            + " A name without a value stays as it is written.",
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = "(?![\\s\\S]*[$#]\\{)[\\s\\S]{1,1000}",
                    message = "must be a text of at most 1000 characters, without ${ or #{")
        },
        raisesStepFailed = false)
@Component
record NotifyPeople(Messenger messenger, ReadOnlyRuns readOnly) implements Step {

    @Override
    public Outcome run(Run run) {
        if (readOnly.contains(run.id())) {
            run.note("Nobody was notified, because this run is read-only.");
            return Outcome.done();
        }
        RunScope scope = RunScope.of(run);
        ClusterLock lock = scope.lock();
        List<String> groups = List.of(run.input("groups").strip().split(" *, *"));
        String text = FilledLine.of(run.input("text")).asText(Placeholders.read(scope, run.memory()));
        String id = "message-" + run.workId();
        messenger.enqueue(
                new RunbookMessage(id, lock.runId(), lock.cluster(), lock.person(), lock.reason(), groups, text));
        return Outcome.done();
    }
}
