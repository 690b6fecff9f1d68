package io.quiesce.steps.support;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The stored state of the steps that a run's diagram defines itself.
 *
 * @param values placeholder values by name: extra fields of the start form, and answers of hosts
 * @param visits the progress of each command, by work id
 * @param off nodes that shut down at the run's request and cannot have come up since
 * @param failedTries the changes whose last try failed, by a key of {@code CommandRetries}; absent in older records
 * @param lastToAnswer the node that answered a script after others had not; empty if none did
 */
public record DrawnRecord(
        Map<String, List<String>> values,
        Map<String, CommandProgress> visits,
        Set<String> off,
        Map<String, FailedTry> failedTries,
        String lastToAnswer) {

    public static final DrawnRecord EMPTY = new DrawnRecord(Map.of(), Map.of(), Set.of(), Map.of(), "");

    public DrawnRecord {
        values = Map.copyOf(values);
        visits = Map.copyOf(visits);
        off = Set.copyOf(off);
        failedTries = failedTries == null ? Map.of() : Map.copyOf(failedTries);
        lastToAnswer = lastToAnswer == null ? "" : lastToAnswer;
    }

    DrawnRecord with(Map<String, List<String>> more) {
        Map<String, List<String>> all = new HashMap<>(values);
        all.putAll(more);
        return new DrawnRecord(all, visits, off, failedTries, lastToAnswer);
    }

    public DrawnRecord withProgress(String workId, CommandProgress progress) {
        Map<String, CommandProgress> all = new HashMap<>(visits);
        all.put(workId, progress);
        return new DrawnRecord(values, all, off, failedTries, lastToAnswer);
    }

    DrawnRecord withFailedTry(String key, Optional<FailedTry> failed) {
        Map<String, FailedTry> all = new HashMap<>(failedTries);
        all.compute(key, (same, earlier) -> failed.orElse(null));
        return new DrawnRecord(values, visits, off, all, lastToAnswer);
    }

    DrawnRecord answeredBy(String node) {
        return new DrawnRecord(values, visits, off, failedTries, node);
    }

    DrawnRecord withOff(String node) {
        Set<String> all = new TreeSet<>(off);
        all.add(node);
        return new DrawnRecord(values, visits, all, failedTries, lastToAnswer);
    }

    DrawnRecord withUp(String node) {
        Set<String> all = new TreeSet<>(off);
        all.remove(node);
        return new DrawnRecord(values, visits, all, failedTries, lastToAnswer);
    }
}
