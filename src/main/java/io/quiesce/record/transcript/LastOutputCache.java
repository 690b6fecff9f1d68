package io.quiesce.record.transcript;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the last fully stored output of each read-only command of a run. Thread-safe.
 *
 * <p>After an eviction, or if another engine sent the earlier command, the next output is just stored in full again.
 */
final class LastOutputCache {

    /** The cache's capacity. It is about the same in bytes, because hosts print few characters beyond Latin 1. */
    private static final long MAX_CHARACTERS = 16L << 20;

    /** Shorter outputs are not cached. The saving would not justify referring a reader to another command. */
    private static final int MIN_LENGTH = 2_000;

    private final Map<ReadKey, FullOutput> answers = new LinkedHashMap<>(16, 0.75f, true);
    private long characters;

    /** The cache key: one command of one run on one node. */
    record ReadKey(String runId, String cluster, String node, String line, String input) {}

    /** An output that the database holds in full. */
    record FullOutput(long command, String text) {}

    synchronized Optional<FullOutput> find(ReadKey key) {
        return Optional.ofNullable(answers.get(key));
    }

    synchronized void save(ReadKey key, FullOutput answer) {
        if (answer.text().length() < MIN_LENGTH || answer.text().length() > MAX_CHARACTERS) {
            return;
        }
        FullOutput before = answers.put(key, answer);
        characters +=
                answer.text().length() - (before == null ? 0 : before.text().length());
        Iterator<FullOutput> oldest = answers.values().iterator();
        while (characters > MAX_CHARACTERS) {
            characters -= oldest.next().text().length();
            oldest.remove();
        }
    }
}
