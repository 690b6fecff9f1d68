package io.quiesce.access.directory;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * What a source has answered about a person's groups. Each key names something that was asked, such as a group of the
 * directory, and its value holds our groups that depend on it. Pure.
 *
 * @param unanswered what the source could not tell, for example because the group is missing
 */
public record Memberships(Map<String, Set<String>> granted, Map<String, Set<String>> unanswered) {

    public static final Memberships NONE = new Memberships(Map.of(), Map.of());

    private static final int DIGEST_LENGTH = 12;

    public Memberships {
        granted = Map.copyOf(granted);
        unanswered = Map.copyOf(unanswered);
    }

    Set<String> groups() {
        return granted.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /**
     * Returns the groups that the person had, and that the source now neither grants nor denies.
     *
     * @param origins the {@link #origins} of those groups; null if they are unknown
     */
    Set<String> uncertain(Set<String> before, @Nullable Set<String> origins) {
        Set<String> certain = groups();
        return unansweredAmong(origins)
                .flatMap(key -> unanswered.getOrDefault(key, Set.of()).stream())
                .filter(group -> before.contains(group) && !certain.contains(group))
                .collect(Collectors.toSet());
    }

    /** Returns digests of the keys that grant the person a group, or did so when they were last answered. */
    Set<String> origins(Set<String> before, @Nullable Set<String> origins) {
        Set<String> uncertain = uncertain(before, origins);
        Stream<String> kept = unansweredAmong(origins)
                .filter(key -> origins != null
                        || unanswered.getOrDefault(key, Set.of()).stream().anyMatch(uncertain::contains));
        return Stream.concat(granted.keySet().stream(), kept)
                .map(Memberships::digest)
                .collect(Collectors.toSet());
    }

    private Stream<String> unansweredAmong(@Nullable Set<String> origins) {
        return unanswered.keySet().stream().filter(key -> origins == null || origins.contains(digest(key)));
    }

    private static String digest(String key) {
        return DigestUtils.sha256Hex(key).substring(0, DIGEST_LENGTH);
    }
}
