package io.quiesce.stacks.vxvm.volumes;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Where the data of the shared volumes lies, as one node sees it.
 *
 * @param plexes the mirrors of each enabled volume, by {@code group/name}, without logs and snapshots. Each part of a
 *     layered volume is a volume of its own here.
 * @param localDisks the disks that the node reaches without another node's help, each as {@code group/name}
 */
public record Layout(Map<String, List<Plex>> plexes, Set<String> localDisks) {

    public static final Layout NONE = new Layout(Map.of(), Set.of());

    public Layout {
        plexes = Map.copyOf(plexes);
        localDisks = Set.copyOf(localDisks);
    }

    /** Combines disk groups, or the views of several nodes. A plex is current only if every view says so. */
    public static Layout merged(Collection<Layout> layouts) {
        Map<String, Map<String, Plex>> byVolume = new TreeMap<>();
        Set<String> disks = new TreeSet<>();
        for (Layout layout : layouts) {
            disks.addAll(layout.localDisks);
            layout.plexes.forEach((volume, plexes) -> {
                Map<String, Plex> known = byVolume.computeIfAbsent(volume, any -> new TreeMap<>());
                plexes.forEach(plex -> known.merge(plex.key(), plex, (one, other) -> one.isCurrent() ? other : one));
            });
        }
        Map<String, List<Plex>> plexes = new TreeMap<>();
        byVolume.forEach((volume, known) -> plexes.put(volume, List.copyOf(known.values())));
        return new Layout(plexes, disks);
    }

    /** Whether the plex is current and lies on local disks only. */
    public boolean holds(Plex plex) {
        return plex.isCurrent() && localDisks.containsAll(plex.disks());
    }

    /** Returns the keys of the current plexes of the mirrored volumes, sorted. */
    public List<String> currentMirrors() {
        return plexes.values().stream()
                .filter(mirrors -> mirrors.size() > 1)
                .flatMap(List::stream)
                .filter(Plex::isCurrent)
                .map(Plex::key)
                .sorted()
                .toList();
    }

    /** Returns the plexes that are not current, sorted by key. */
    public List<Plex> stalePlexes() {
        return plexes.values().stream()
                .flatMap(List::stream)
                .filter(plex -> !plex.isCurrent())
                .sorted(Comparator.comparing(Plex::key))
                .toList();
    }

    /** Returns the volumes with a current plex that the node reaches only with another node's help. */
    public Stream<String> volumesThroughOthers() {
        return plexes.entrySet().stream()
                .filter(volume -> volume.getValue().stream().anyMatch(plex -> plex.isCurrent() && !holds(plex)))
                .map(Map.Entry::getKey);
    }
}
