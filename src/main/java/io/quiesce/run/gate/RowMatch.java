package io.quiesce.run.gate;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.facts.StepKind;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Permit;
import io.quiesce.run.plan.PlannedLine;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Compares a change with a row of the approved plan, by node, line and script digest. The row's permit lists its lines.
 * A line may have gaps for values that are known only later. Those are not approved, but the shell reads them as text,
 * provided that the gap is outside quotes, which the rules for diagrams demand.
 * A step such as <i>Reboot hosts</i> also has fixed commands of its own, which are compared by node alone.
 *
 * <p>It shares no code with what selects nodes or fills in placeholders, so a fault there ends in a refusal. Pure.
 */
final class RowMatch {

    /**
     * One or more values as a shell reads them: only text in single quotes, escaped quotes, and a blank between two
     * values.
     */
    private static final Pattern QUOTED_VALUES = Pattern.compile("'[^']*+'(?:\\\\'| ?'[^']*+')*");

    private RowMatch() {}

    /** Returns the rows of a task that was approved with these inputs. A phase has such rows for each of its calls. */
    static List<DrawnRow> rowsOfStep(List<DrawnRow> plan, String task, CommandSpec inputs) {
        return plan.stream()
                .filter(row -> row.mayRun() && row.task().equals(task))
                .filter(row -> row.permit() != null && row.permit().step().covers(inputs))
                .toList();
    }

    static boolean permits(DrawnRow row, String node, Command change) {
        Permit permit = row.permit();
        if (permit == null || row.kind() != StepKind.change || !row.nodes().contains(node)) {
            return false;
        }
        if (permit.sendsOwnCommands() && !change.byUser()) {
            return true;
        }
        String digest = change.script().map(call -> call.script().sha256()).orElse("");
        return digest.equals(row.scriptDigest())
                && permit.lines().stream().anyMatch(line -> matches(line, node, change.line()));
    }

    /**
     * Whether the line is the planned one. Placeholders match only quoted values; {@code each} only the node's name.
     */
    static boolean matches(PlannedLine planned, String node, String line) {
        StringBuilder pattern = new StringBuilder(Pattern.quote(planned.texts().get(0)));
        for (int i = 0; i < planned.gaps().size(); i++) {
            pattern.append(
                            planned.gaps().get(i).equals(FilledLine.EACH)
                                    ? Pattern.quote("'" + node + "'")
                                    : QUOTED_VALUES.pattern())
                    .append(Pattern.quote(planned.texts().get(i + 1)));
        }
        return planned.nodes().contains(node) && line.matches(pattern.toString());
    }
}
