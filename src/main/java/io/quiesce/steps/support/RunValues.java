package io.quiesce.steps.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.MemoKind;
import io.quiesce.record.transcript.RunMemos;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.StepContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.camunda.spin.json.SpinJsonNode;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The placeholder values for a run's commands: start inputs, cluster facts and answers of hosts. None is read from a
 * process variable, because a diagram or an administrator can write those.
 */
@Component
public final class RunValues {

    /** Internal keys. Their spaces keep them apart from placeholder names. */
    private static final String DRAINED = "drained nodes";

    private static final String LOST = "lost nodes";

    private final RecordPerRun<DrawnRecord> records;

    public RunValues(RunMemos rows, ClusterLocks locks) {

        this.records = new RecordPerRun<>(rows, MemoKind.DRAWN, locks, DrawnRecord.EMPTY, DrawnRecord.class);
    }

    /** Returns all values by name. A start input overrides a cluster fact of the same name. */
    public Map<String, List<String>> placeholders(RunScope scope) {
        ClusterLock lock = scope.lock();
        Map<String, List<String>> values = new HashMap<>(scope.cluster().facts());
        values.putAll(records.find(lock.runId()).values());
        lock.settings().forEach((name, value) -> values.put(name, List.of(value)));
        Optional.ofNullable(lock.settings().get(NodeSelector.NODE))
                .ifPresent(node -> values.put(NodeSelector.NODE, NodeSelector.namesIn(node)));
        values.put("cluster", List.of(lock.cluster()));
        values.put("reason", List.of(lock.reason()));
        values.put("person", List.of(lock.person()));
        values.put("run", List.of(lock.runId()));
        return values;
    }

    /** Stores a host's answer, replacing any earlier answer of that name. */
    public void save(String runId, String name, List<String> values) {
        records.update(runId, record -> record.with(Map.of(name, values)));
    }

    /** Returns what {@link #save(String, String, List)} has stored; empty if nothing. */
    public List<String> find(String runId, String name) {
        return records.find(runId).values().getOrDefault(name, List.of());
    }

    /** The nodes on which the run has halted the applications, and not begun to start them again. */
    public List<String> drained(String runId) {
        return find(runId, DRAINED);
    }

    /** The nodes that died after the approval of a shutdown on battery, and that the run has left out since. */
    List<String> lost(String runId) {
        return find(runId, LOST);
    }

    public void addLost(String runId, List<String> nodes) {
        save(runId, LOST, Stream.concat(lost(runId).stream(), nodes.stream()).toList());
    }

    public void setDrained(String runId, Collection<Target> targets, boolean isDrained) {
        Set<String> nodes = new TreeSet<>(drained(runId));
        List<String> named = targets.stream().map(Target::node).toList();
        if (isDrained ? nodes.addAll(named) : nodes.removeAll(named)) {
            save(runId, DRAINED, List.copyOf(nodes));
        }
    }

    /** Returns empty until this try (one {@code workId}) has stored some progress. */
    public Optional<CommandProgress> progress(StepContext context) {
        return Optional.ofNullable(records.find(context.runId()).visits().get(context.workId()));
    }

    public Optional<FailedTry> failedTry(String runId, String key) {
        return Optional.ofNullable(records.find(runId).failedTries().get(key));
    }

    /** Stores how a change failed, or forgets it if {@code failed} is empty. */
    public void saveFailedTry(String runId, String key, Optional<FailedTry> failed) {
        if (!failed.equals(failedTry(runId, key))) {
            records.update(runId, record -> record.withFailedTry(key, failed));
        }
    }

    public void save(StepContext context, CommandProgress progress) {
        records.update(context.runId(), record -> record.withProgress(context.workId(), progress));
    }

    /** The node to try first for a script that runs on any one node; empty if the inventory's order applies. */
    public String lastToAnswer(String runId) {
        return records.find(runId).lastToAnswer();
    }

    public void saveLastToAnswer(String runId, String node) {
        records.update(runId, record -> record.answeredBy(node));
    }

    /** The nodes that went off as the run had asked them to. */
    public Set<String> off(String runId) {
        return records.find(runId).off();
    }

    public void markOff(String runId, String node) {
        records.update(runId, record -> record.withOff(node));
    }

    /** Stops treating the node as off, so that a later shutdown asks it again. */
    public void clearOff(String runId, String node) {
        if (off(runId).contains(node)) {
            records.update(runId, record -> record.withUp(node));
        }
    }

    /** Stores the editor's extra fields of the start form, except the empty ones. */
    public void saveStartFields(String runId, Map<String, @Nullable Object> fields) {
        Map<String, List<String>> values = new HashMap<>();
        fields.forEach((name, value) -> values.put(name, texts(value)));
        values.values().removeIf(List::isEmpty);
        if (!values.isEmpty()) {
            records.update(runId, record -> record.with(values));
        }
    }

    /** A multiple choice arrives as a JSON array or as a Java collection. */
    private static List<String> texts(@Nullable Object value) {
        if (value instanceof SpinJsonNode spin) {
            return texts(Json.readTree("a field of a start form", spin.toString()));
        }
        if (value instanceof Collection<?> several) {
            return several.stream().flatMap(one -> texts(one).stream()).toList();
        }
        String text = value == null ? "" : value.toString().strip();
        return text.isEmpty() ? List.of() : List.of(text);
    }

    private static List<String> texts(JsonNode value) {
        List<String> texts = new ArrayList<>();
        if (value.isArray()) {
            value.forEach(one -> texts.addAll(texts(one)));
        } else if (!value.isNull() && !value.asText(value.toString()).isBlank()) {
            texts.add(value.isValueNode() ? value.asText().strip() : value.toString());
        }
        return texts;
    }
}
