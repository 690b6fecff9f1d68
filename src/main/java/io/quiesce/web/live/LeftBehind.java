package io.quiesce.web.live;

import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.OpenChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The warnings and the changes that ended runs have left on a cluster. Pure. */
public record LeftBehind(List<Caution> cautions, List<OpenChange> changes) {

    private static final int MAX_NAMED = 4;

    /** Returns what can do harm: the runs' warnings, and each shutdown or reboot that may yet happen. */
    public List<String> warnings() {
        Stream<String> pending = changes.stream()
                .filter(OpenChange::mayTakeNodeDown)
                .map(change -> change.text() + ". " + ShownChange.WAIT_OR_REBOOT);
        return Stream.concat(cautions.stream().map(Caution::text), pending)
                .distinct()
                .toList();
    }

    /** Sums up the other changes in one sentence; empty if there are none. */
    public Optional<String> stillInEffect() {
        List<String> texts = changes.stream()
                .filter(change -> !change.mayTakeNodeDown())
                .map(OpenChange::text)
                .toList();
        String end = texts.size() > MAX_NAMED ? "; and %d more.".formatted(texts.size() - MAX_NAMED) : ".";
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        texts.stream().limit(MAX_NAMED).collect(Collectors.joining("; ", "Still in effect: ", end)));
    }

    public List<String> nodesAtRisk() {
        return changes.stream()
                .filter(OpenChange::mayTakeNodeDown)
                .map(OpenChange::node)
                .distinct()
                .toList();
    }
}
