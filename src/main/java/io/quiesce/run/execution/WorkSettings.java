package io.quiesce.run.execution;

import io.quiesce.core.basics.EngineName;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings for running steps.
 *
 * @param engine this engine's name, unique among those that share the database; a duplicate is refused. It stays the
 *     same across restarts, so that the engine resumes its own work at once
 * @param steps how many steps run at the same time
 * @param nodes how many nodes one step talks to at the same time
 * @param heartbeat the interval between heartbeats
 * @param takeOver how long an engine may be silent before others take over its work; at least three heartbeats
 * @param backOff the pauses before the retries of a transient failure, one for each retry
 */
@ConfigurationProperties("quiesce.work")
public record WorkSettings(
        @DefaultValue(EngineName.DEFAULT) String engine,
        @DefaultValue("16") int steps,
        @DefaultValue("16") int nodes,
        @DefaultValue("2s") Duration heartbeat,
        @DefaultValue("12s") Duration takeOver,
        @DefaultValue({"500ms", "2s", "5s"}) List<Duration> backOff) {

    private static final int MAX_NAME = 255;

    public WorkSettings {
        if (engine.isBlank() || engine.length() > MAX_NAME) {
            throw new IllegalArgumentException(
                    "quiesce.work.engine is '%s', expected a name of 1 to %d characters".formatted(engine, MAX_NAME));
        }
        if (steps < 1 || nodes < 1) {
            throw new IllegalArgumentException(
                    "quiesce.work.steps is %d and quiesce.work.nodes is %d, expected 1 or more"
                            .formatted(steps, nodes));
        }
        if (takeOver.compareTo(heartbeat.multipliedBy(3)) < 0) {
            throw new IllegalArgumentException("quiesce.work.take-over is %s, expected at least three heartbeats of %s"
                    .formatted(takeOver, heartbeat));
        }
        backOff = List.copyOf(backOff);
    }
}
