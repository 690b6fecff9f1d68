package io.quiesce.access;

import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.FilterService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.filter.Filter;
import org.camunda.bpm.engine.task.TaskQuery;

/**
 * The list that Tasklist opens with: every open task that the person may see, the newest first, with its cluster.
 *
 * <p>Without it Tasklist shows an empty page. It refreshes by itself; the default does not.
 */
public final class AllTasks {

    private static final String NAME = "All tasks";

    private AllTasks() {}

    /** Creates or updates the Tasklist filter and returns its id. */
    public static String establish(FilterService filters, TaskService tasks) {
        Filter filter = filters.createTaskFilterQuery().filterName(NAME).list().stream()
                .findFirst()
                .orElseGet(() -> filters.newTaskFilter(NAME));
        TaskQuery newestFirst =
                tasks.createTaskQuery().active().orderByTaskCreateTime().desc();
        filter.setQuery(newestFirst);
        filter.setProperties(Map.ofEntries(
                Map.entry("description", "All questions that you can answer"),
                Map.entry("priority", -10),
                Map.entry("refresh", true),
                Map.entry("showUndefinedVariable", false),
                Map.entry("variables", List.of(Map.of("name", "cluster", "label", "Cluster")))));
        return filters.saveFilter(filter).getId();
    }
}
