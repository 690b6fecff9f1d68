package io.quiesce.steps.support;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memory;
import io.quiesce.run.step.Run;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** How far the commands of a run's diagram have got. */
public final class CommandMemos {

    /** By work id, so a retry of the step has its own. */
    private static final Memo<Map<String, CommandProgress>> PROGRESS =
            new Memo<>("visits", new TypeReference<>() {}, Map.of());

    private static final Memo<Map<String, FailedTry>> FAILED =
            new Memo<>("failedTries", new TypeReference<>() {}, Map.of());

    private CommandMemos() {}

    /** Returns empty until this try has stored some progress. */
    public static Optional<CommandProgress> progress(Run run) {
        return Optional.ofNullable(run.memory().get(PROGRESS).get(run.workId()));
    }

    public static void save(Run run, CommandProgress progress) {
        run.memory().put(PROGRESS, run.workId(), progress);
    }

    public static Optional<FailedTry> failedTry(Memory memory, String key) {
        return Optional.ofNullable(memory.get(FAILED).get(key));
    }

    /** Stores how a change failed, or forgets it if {@code failed} is empty. */
    public static void saveFailedTry(Run run, String key, Optional<FailedTry> failed) {
        run.memory().changeIfDifferent(FAILED, before -> {
            Map<String, FailedTry> all = new HashMap<>(before);
            all.compute(key, (_, _) -> failed.orElse(null));
            return all;
        });
    }
}
