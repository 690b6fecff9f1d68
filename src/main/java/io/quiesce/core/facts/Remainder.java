package io.quiesce.core.facts;

import io.quiesce.core.basics.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The progress of a drain, which is a wait for remaining work to reach zero: how many items are left, which ones, and
 * when the last one finished. Pure.
 *
 * @param unit the name of the items, in the plural
 * @param total how many items there were in all
 * @param samples all known samples, oldest first; at least one
 * @param things the items that the last sample found; only some if there are many
 */
public record Remainder(String unit, long total, List<RemainingCount> samples, List<RemainingItem> things) {

    private static final int NAMED = 3;

    /** The sentence mentions a lack of progress only after this time. */
    private static final Duration EARLY = Duration.ofMinutes(1);

    public Remainder {
        samples = List.copyOf(samples);
        things = List.copyOf(things);
        if (samples.isEmpty()) {
            throw new IllegalArgumentException("nothing is known of %s without a sample".formatted(unit));
        }
    }

    /**
     * Describes the progress in one sentence without a full stop. Example: {@code 2 of 5 volumes left, db7.raw of db7
     * and web1.raw of web1, up to 1.3 GiB; the last one finished 58 s ago}.
     */
    public String sentence(Instant now) {
        boolean inUse = !things.isEmpty()
                && things.size() == numberLeft()
                && things.stream().allMatch(thing -> thing.usedBy() != null);
        return (inUse ? users() : amount() + names() + size()) + lastProgress(now, inUse ? "let go" : "finished");
    }

    private long numberLeft() {
        return samples.getLast().left();
    }

    private String amount() {
        return numberLeft() == total
                ? "%d %s left".formatted(total, Naming.unit(total, unit))
                : "%d of %d %s left".formatted(numberLeft(), total, unit);
    }

    private String names() {
        List<String> names = things.stream()
                .map(RemainingItem::name)
                .filter(name -> !name.isEmpty())
                .distinct()
                .limit(NAMED)
                .toList();
        long more = numberLeft() - names.size();
        if (names.isEmpty()) {
            return "";
        }
        return ", " + (more > 0 ? String.join(", ", names) + " and " + more + " more" : Naming.all(names));
    }

    private String size() {
        List<Long> sizes = things.stream()
                .map(RemainingItem::bytes)
                .filter(Objects::nonNull)
                .toList();
        if (sizes.isEmpty()) {
            return "";
        }
        String size = ", up to "
                + Naming.size(sizes.stream().mapToLong(Long::longValue).sum());
        return sizes.size() == numberLeft() ? size : size + " in " + sizes.size() + " of them";
    }

    /** Returns a text like {@code 1 program still uses oradg/oravol}. A program that uses two disks counts once. */
    private String users() {
        Map<String, Set<String>> usersByType = new TreeMap<>();
        for (RemainingItem thing : things) {
            String type = String.valueOf(thing.usedBy());
            usersByType.computeIfAbsent(type, any -> new HashSet<>()).add(thing.what());
        }
        List<String> users = new ArrayList<>();
        usersByType.forEach((type, ids) -> users.add(Naming.counted(ids.size(), type)));
        long all = things.stream().map(RemainingItem::what).distinct().count();
        List<String> disks = things.stream().map(RemainingItem::name).distinct().toList();
        return "%s still %s %s"
                .formatted(Naming.all(users), Naming.verb(all, "uses", "use"), Naming.firstFew(disks, NAMED));
    }

    private String lastProgress(Instant now, String done) {
        for (int i = samples.size() - 1; i > 0; i--) {
            if (samples.get(i).left() < samples.get(i - 1).left()) {
                Duration since = Duration.between(samples.get(i).at(), now);
                return "; the last one %s %s"
                        .formatted(done, since.toSeconds() < 1 ? "just now" : Durations.text(since) + " ago");
            }
        }
        Duration waited = Duration.between(samples.get(0).at(), now);
        return waited.compareTo(EARLY) < 0 ? "" : "; none has %s in %s".formatted(done, Durations.text(waited));
    }
}
