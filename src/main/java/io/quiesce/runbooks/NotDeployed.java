package io.quiesce.runbooks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Tracks the runbooks and files in folders that are currently refused. Logs each refusal once. Thread-safe. */
@Component
public final class NotDeployed {

    private static final Logger log = LoggerFactory.getLogger(NotDeployed.class);

    private final Map<Door, List<Refusal>> refusals = new EnumMap<>(Door.class);

    /**
     * A runbook or file that is not deployed.
     *
     * @param what a sentence that names it, without a full stop
     * @param why an entry for each fault, with its place and its remedy
     */
    public record Refusal(String what, List<String> why) {
        public Refusal {
            why = List.copyOf(why);
        }

        static Refusal ofRunbook(String runbook, Path folder, List<String> why) {
            return new Refusal("The runbook %s in %s is not deployed".formatted(runbook, folder), why);
        }

        static Refusal ofFile(String file, Path folder, String why) {
            return new Refusal("The file %s in %s is not deployed".formatted(file, folder), List.of(why));
        }
    }

    /** Returns the current refusals of all doors. */
    public synchronized List<Refusal> now() {
        return refusals.values().stream().flatMap(List::stream).toList();
    }

    /** Replaces the refusals of one door, and logs the new ones. */
    synchronized void are(Door door, List<Refusal> now) {
        List<Refusal> told = refusals.getOrDefault(door, List.of());
        refusals.put(door, new ArrayList<>(now));
        now.stream()
                .filter(refusal -> !told.contains(refusal))
                .forEach(refusal -> log.error("{}:\n{}", refusal.what(), String.join("\n", refusal.why())));
    }
}
