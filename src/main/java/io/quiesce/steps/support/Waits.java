package io.quiesce.steps.support;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.step.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows on a run's page what a polling step waits for. A wait that never began leaves no trace. */
public final class Waits {

    /** How often a wait polls again before it gives up on unreadable output. */
    public static final int RETRIES_IF_UNREADABLE = 3;

    private static final Duration BRIEF = Duration.ofSeconds(5);
    private static final Duration REFRESH = Duration.ofSeconds(30);
    private static final int MAX_NAMED = 3;
    private static final int MAX_ROWS = 50;
    private static final int MAX_CHARACTERS = 600;

    private Waits() {}

    /**
     * Stores the state of a wait as a sample.
     *
     * @param unit what is counted, in the plural; also the name of the wait
     * @param obstacles a sentence without a full stop for each thing that is awaited; empty once the wait is over
     */
    public static void show(Run run, String unit, List<String> obstacles) {
        showRows(
                run,
                unit,
                unit,
                obstacles.stream().map(sentence -> new Obstacle("", sentence)).toList());
    }

    /**
     * One thing that is awaited. Its components are the fields of a sample's row.
     *
     * @param node empty if it belongs to no single node
     * @param what a sentence without a full stop
     */
    public record Obstacle(String node, String what) {}

    /**
     * Like {@link #show}, with the node of each thing.
     *
     * @param name the key of this wait in the record
     */
    public static void showRows(Run run, String name, String unit, List<Obstacle> obstacles) {
        String more = obstacles.size() > MAX_NAMED ? "; and %d more".formatted(obstacles.size() - MAX_NAMED) : "";
        String named = obstacles.stream().limit(MAX_NAMED).map(Obstacle::what).collect(Collectors.joining("; "));
        String sentence = obstacles.isEmpty()
                ? "The wait has ended"
                : Excerpt.truncate(SecretMask.KNOWN.hide(named), MAX_CHARACTERS) + more;
        Optional<Sample> last = run.transcript().samples(name).stream().reduce((earlier, later) -> later);
        boolean isShown = last.map(sample -> sample.sentence().equals(sentence)
                        && (obstacles.isEmpty() || sample.at().plus(REFRESH).isAfter(run.now())))
                .orElse(obstacles.isEmpty());
        if (!isShown) {
            long total = Math.max(obstacles.size(), last.map(Sample::total).orElse(0L));
            List<Obstacle> rows = obstacles.stream()
                    .limit(MAX_ROWS)
                    .map(each -> new Obstacle(
                            each.node(), Excerpt.truncate(SecretMask.KNOWN.hide(each.what()), MAX_CHARACTERS)))
                    .toList();
            run.transcript()
                    .recordSample(
                            name, new Sample(run.now(), obstacles.size(), total, unit, Json.write(rows), sentence));
        }
    }

    /** Like {@link #show}, with a reason for each node. Nothing is shown during the first seconds of a step. */
    public static void showNodes(Run run, String unit, Map<Target, String> reasons) {
        if (reasons.isEmpty() || run.waited().compareTo(BRIEF) >= 0) {
            List<Obstacle> obstacles = new ArrayList<>();
            new TreeMap<>(reasons)
                    .forEach((target, reason) ->
                            obstacles.add(new Obstacle(target.node(), target.node() + ": " + reason)));
            showRows(run, unit, unit, obstacles);
        }
    }

    /** Returns how long a wait may last before a person is asked, as the run's start form has it. */
    public static Duration limit(Run run) {
        return Duration.parse(run.lock().setting("drainLimit"));
    }

    public static void end(Run run, String unit) {
        show(run, unit, List.of());
    }
}
