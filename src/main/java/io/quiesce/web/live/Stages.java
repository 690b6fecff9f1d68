package io.quiesce.web.live;

import io.quiesce.web.evidence.TimelineSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The stages of a runbook for one node: the columns on the page of its series. Pure.
 *
 * @param all in the order of the diagram
 * @param labels maps an activity's id to its property {@code stage}
 * @param names maps an activity's id to its name
 */
record Stages(List<Stage> all, Map<String, String> labels, Map<String, String> names) {

    static final Stages NONE = new Stages(List.of(), Map.of(), Map.of());

    /** Patch and reboot stages may have nothing to do, so the page must not always show them as done. */
    enum Kind {
        PATCH,
        REBOOT,
        OTHER
    }

    /** @param activity the id of its first activity */
    record Stage(String label, Kind kind, String activity) {}

    /** The runbooks of a site's clusters have no stages in common, so this keeps only the names. */
    static Stages namesOf(List<Stages> runbooks) {
        Map<String, String> names = new HashMap<>();
        runbooks.forEach(runbook -> names.putAll(runbook.names()));
        return new Stages(List.of(), Map.of(), names);
    }

    Stages withoutPatch() {
        return new Stages(
                all.stream().filter(stage -> stage.kind() != Kind.PATCH).toList(), labels, names);
    }

    List<String> columns() {
        return all.stream().map(Stage::label).toList();
    }

    boolean isReboot(int stage) {
        return stage < all.size() && all.get(stage).kind() == Kind.REBOOT;
    }

    String name(String activity) {
        return names.getOrDefault(activity, activity);
    }

    /** Returns the index of the furthest stage that a run has begun. An activity without a stage belongs to the one before. */
    int reached(List<TimelineSpan> spans) {
        List<String> columns = columns();
        return spans.stream()
                .mapToInt(span -> columns.indexOf(labels.getOrDefault(span.activity(), "")))
                .reduce(0, Math::max);
    }
}
