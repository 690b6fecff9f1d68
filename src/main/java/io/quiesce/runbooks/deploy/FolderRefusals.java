package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.folder.FolderRefusal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Tracks the runbooks and files in folders that are currently refused. Logs each refusal once. Thread-safe. */
@Component
public final class FolderRefusals {

    private static final Logger log = LoggerFactory.getLogger(FolderRefusals.class);

    private final Map<DeploymentSource, List<FolderRefusal>> refusals = new EnumMap<>(DeploymentSource.class);

    /** Returns the current refusals of all sources. */
    public synchronized List<FolderRefusal> current() {
        return refusals.values().stream().flatMap(List::stream).toList();
    }

    /** Replaces the refusals of one source, and logs the new ones. */
    synchronized void replace(DeploymentSource source, List<FolderRefusal> now) {
        List<FolderRefusal> told = refusals.getOrDefault(source, List.of());
        refusals.put(source, new ArrayList<>(now));
        now.stream()
                .filter(refusal -> !told.contains(refusal))
                .forEach(refusal -> log.error("{}:\n{}", refusal.what(), String.join("\n", refusal.why())));
    }
}
