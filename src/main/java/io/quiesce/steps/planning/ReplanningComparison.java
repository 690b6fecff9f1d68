package io.quiesce.steps.planning;

import io.quiesce.run.gate.EarlierComparison;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.LegacyRows;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.step.StepContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Plans a step again with the inputs that it has now, and compares the rows as they are shown. Thread-safe. */
@Component
public final class ReplanningComparison implements EarlierComparison {

    private final DrawnActions drawn;

    public ReplanningComparison(DrawnActions drawn) {
        this.drawn = drawn;
    }

    @Override
    public Optional<String> difference(PlanDocument approved, StepContext context, String bean) {
        boolean listsEveryCommand = approved.format() == PlanDocument.Format.EVERY_COMMAND;
        List<List<DrawnRow>> callSites = intendedRows(context, bean).stream()
                .map(rows -> listsEveryCommand ? rows : LegacyRows.convert(rows))
                .filter(rows -> !rows.isEmpty())
                .toList();
        Predicate<DrawnRow> isApproved = row -> approved.rows().stream().anyMatch(listed -> listed.covers(row));
        if (callSites.stream().anyMatch(rows -> rows.stream().allMatch(isApproved))) {
            return Optional.empty();
        }
        return callSites.stream()
                .flatMap(List::stream)
                .filter(isApproved.negate())
                .findFirst()
                .map(row -> "%s, on %s".formatted(row.what(), row.where()))
                .or(() -> Optional.of("the step " + context.step()));
    }

    /**
     * Plans the step again with its current inputs. Returns one list of rows for each call that reaches its task id.
     */
    private Collection<List<DrawnRow>> intendedRows(StepContext context, String bean) {
        Set<String> elements = new TreeSet<>();
        List<DrawnRow> all = drawn.rowsOf(context.runId(), action -> {
            if (!action.bean().equals(bean) || !action.element().equals(context.step())) {
                return action;
            }
            elements.add(action.qualifiedId());
            Map<String, String> inputs = new HashMap<>(context.inputs());
            // a task with the same id in another phase keeps its own keepAs name
            inputs.put("keepAs", action.input("keepAs"));
            return action.withInputs(inputs);
        });
        return all.stream()
                .filter(row -> elements.contains(row.element()))
                .collect(Collectors.groupingBy(row -> row.details().path(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
