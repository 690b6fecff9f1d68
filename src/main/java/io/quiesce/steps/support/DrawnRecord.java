package io.quiesce.steps.support;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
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
 * @param halted applications that the run has halted, each with its node
 * @param started applications that the run has started again, and not halted since
 * @param failedTries the changes whose last try failed, by a key of {@code CommandRetries}; absent in released versions
 * @param lastToAnswer the node that answered a script after others had not; empty if none did
 */
public record DrawnRecord(
        Map<String, List<String>> values,
        Map<String, CommandProgress> visits,
        Set<String> off,
        List<HaltedApplication> halted,
        List<HaltedApplication> started,
        Map<String, FailedTry> failedTries,
        String lastToAnswer) {

    public static final DrawnRecord EMPTY =
            new DrawnRecord(Map.of(), Map.of(), Set.of(), List.of(), List.of(), Map.of(), "");

    public DrawnRecord {
        values = Map.copyOf(values);
        visits = Map.copyOf(visits);
        off = Set.copyOf(off);
        halted = List.copyOf(halted);
        started = List.copyOf(started);
        failedTries = failedTries == null ? Map.of() : Map.copyOf(failedTries);
        lastToAnswer = lastToAnswer == null ? "" : lastToAnswer;
    }

    DrawnRecord with(Map<String, List<String>> more) {
        Map<String, List<String>> all = new HashMap<>(values);
        all.putAll(more);
        return new DrawnRecord(all, visits, off, halted, started, failedTries, lastToAnswer);
    }

    public DrawnRecord at(String workId, CommandProgress progress) {
        Map<String, CommandProgress> all = new HashMap<>(visits);
        all.put(workId, progress);
        return new DrawnRecord(values, all, off, halted, started, failedTries, lastToAnswer);
    }

    DrawnRecord withFailedTry(String key, Optional<FailedTry> failed) {
        Map<String, FailedTry> all = new HashMap<>(failedTries);
        all.compute(key, (same, earlier) -> failed.orElse(null));
        return new DrawnRecord(values, visits, off, halted, started, all, lastToAnswer);
    }

    DrawnRecord answeredBy(String node) {
        return new DrawnRecord(values, visits, off, halted, started, failedTries, node);
    }

    DrawnRecord withOff(String node) {
        Set<String> all = new TreeSet<>(off);
        all.add(node);
        return new DrawnRecord(values, visits, all, halted, started, failedTries, lastToAnswer);
    }

    DrawnRecord withUp(String node) {
        Set<String> all = new TreeSet<>(off);
        all.remove(node);
        return new DrawnRecord(values, visits, all, halted, started, failedTries, lastToAnswer);
    }

    DrawnRecord withHalted(HaltedApplication application) {
        Set<HaltedApplication> all = new LinkedHashSet<>(halted);
        all.add(application);
        List<HaltedApplication> stillStarted = new ArrayList<>(started);
        stillStarted.removeIf(application::equals);
        return new DrawnRecord(values, visits, off, List.copyOf(all), stillStarted, failedTries, lastToAnswer);
    }

    DrawnRecord withStarted(List<HaltedApplication> applications) {
        List<HaltedApplication> all = new ArrayList<>(started);
        all.addAll(applications);
        return new DrawnRecord(values, visits, off, halted, all, failedTries, lastToAnswer);
    }
}
