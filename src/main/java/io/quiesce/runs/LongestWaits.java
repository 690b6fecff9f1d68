package io.quiesce.runs;

import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.Incident;
import io.quiesce.runs.LiveRun.OpenTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the open questions and stuck steps of all runs, the longest wait first. Thread-safe. */
@Component
final class LongestWaits {

    private static final String OPEN_TASKS = " from ACT_RU_TASK T join ACT_RU_EXECUTION E on E.ID_ = T.PROC_INST_ID_";

    /** Selects only original incidents. The engine copies each incident to every calling process. */
    private static final String INCIDENTS = " from ACT_RU_INCIDENT I join ACT_RU_EXECUTION E on E.ID_ = I.PROC_INST_ID_"
            + " where (I.CAUSE_INCIDENT_ID_ is null or I.CAUSE_INCIDENT_ID_ = I.ID_)";

    private final JdbcClient jdbc;
    private final RunList runs;
    private final Whereabouts whereabouts;
    private final StepNames steps;

    LongestWaits(JdbcClient jdbc, RunList runs, Whereabouts whereabouts, StepNames steps) {
        this.jdbc = jdbc;
        this.runs = runs;
        this.whereabouts = whereabouts;
        this.steps = steps;
    }

    /**
     * The beginning of a list.
     *
     * @param more how many there are beyond it
     */
    record Longest<T>(List<T> first, long more) {

        Longest {
            first = List.copyOf(first);
        }

        public boolean isEmpty() {
            return first.isEmpty();
        }
    }

    record Waiting(Facts run, OpenTask task) {}

    /** @param step the name of the stuck step */
    record Stuck(Facts run, String step, Incident incident) {}

    private record Broken(String definition, Incident incident) {}

    private record Found<T>(String rootId, T what) {}

    /** Questions that wait for a person's answer. */
    Longest<Waiting> questions(int atMost) {
        List<Found<String>> oldest = jdbc.sql("select E.ROOT_PROC_INST_ID_, T.ID_" + OPEN_TASKS
                        + " order by T.CREATE_TIME_, T.ID_ fetch first " + atMost + " rows only")
                .query((row, index) -> new Found<>(row.getString(1), row.getString(2)))
                .list();
        Map<String, Facts> facts = facts(oldest);
        Map<String, OpenTask> tasks = whereabouts.tasks(facts.keySet()).values().stream()
                .flatMap(Collection::stream)
                .collect(Collectors.toMap(OpenTask::id, Function.identity()));
        List<Waiting> waiting = new ArrayList<>();
        for (Found<String> question : oldest) {
            Facts run = facts.get(question.rootId());
            OpenTask task = tasks.get(question.what());
            // the question may have been answered since the first query
            if (run != null && task != null) {
                waiting.add(new Waiting(run, task));
            }
        }
        return new Longest<>(waiting, more(OPEN_TASKS, oldest.size()));
    }

    /** The runs that wait for a person. */
    Set<String> asking() {
        return Set.copyOf(jdbc.sql("select distinct E.ROOT_PROC_INST_ID_" + OPEN_TASKS)
                .query(String.class)
                .list());
    }

    /** Returns the ids of the runs that have an incident. */
    Set<String> broken() {
        return Set.copyOf(jdbc.sql("select distinct E.ROOT_PROC_INST_ID_" + INCIDENTS)
                .query(String.class)
                .list());
    }

    /** Returns the steps that have an incident and need a person. */
    Longest<Stuck> stuck(int atMost) {
        List<Found<Broken>> oldest = jdbc.sql("select E.ROOT_PROC_INST_ID_, I.PROC_DEF_ID_,"
                        + " coalesce(I.FAILED_ACTIVITY_ID_, I.ACTIVITY_ID_, ''), I.INCIDENT_TYPE_,"
                        + " coalesce(I.INCIDENT_MSG_, ''), I.INCIDENT_TIMESTAMP_" + INCIDENTS
                        + " order by I.INCIDENT_TIMESTAMP_, I.ID_ fetch first " + atMost + " rows only")
                .query((row, index) -> new Found<>(
                        row.getString(1),
                        new Broken(
                                row.getString(2),
                                new Incident(
                                        row.getString(3),
                                        row.getString(4),
                                        row.getString(5),
                                        row.getTimestamp(6).toInstant()))))
                .list();
        Map<String, Facts> facts = facts(oldest);
        List<Stuck> stuck = new ArrayList<>();
        for (Found<Broken> found : oldest) {
            Facts run = facts.get(found.rootId());
            if (run != null) {
                Broken broken = found.what();
                String step = steps.of(broken.definition(), broken.incident().activity());
                stuck.add(new Stuck(run, step, broken.incident()));
            }
        }
        return new Longest<>(stuck, more(INCIDENTS, oldest.size()));
    }

    private Map<String, Facts> facts(List<? extends Found<?>> found) {
        Map<String, Facts> facts = new HashMap<>();
        runs.facts(found.stream().map(Found::rootId).distinct().toList()).forEach(run -> facts.put(run.id(), run));
        return facts;
    }

    private long more(String from, int shown) {
        return Math.max(0, jdbc.sql("select count(*)" + from).query(Long.class).single() - shown);
    }
}
