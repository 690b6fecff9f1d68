package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.Memos;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** After "retry" every broker may be started again. Refuses "force_boot" if a forced boot cannot help. */
@Component
record DecideRabbitMqRule(Memos memos, Clock clock) implements DecisionRule {

    @Override
    public String task() {
        return "Task_DecideRabbitMq";
    }

    @Override
    public void answered(String runId, String choice, String person) {
        if (choice.equals("retry")) {
            memos.forRun(runId).change(RabbitRecord.MEMO, record -> record.resetAt(Instant.now(clock)));
        }
        whyNot(runId, choice).ifPresent(why -> {
            throw RequestRefused.wrong(why);
        });
    }

    @Override
    public Optional<String> whyNot(String runId, String choice) {
        return choice.equals("force_boot")
                        && memos.forRun(runId).get(RabbitRecord.MEMO).force().isEmpty()
                ? Optional.of("Cannot force a boot: either a broker is running, which the others must join, or no"
                        + " broker is confirmed to be down.")
                : Optional.empty();
    }
}
