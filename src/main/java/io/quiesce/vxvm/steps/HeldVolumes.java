package io.quiesce.vxvm.steps;

import io.quiesce.steps.Drains;
import io.quiesce.vxvm.Holder;
import io.quiesce.vxvm.Openness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns the holders of a node's shared volumes into drain rows. */
final class HeldVolumes {

    private HeldVolumes() {}

    /** Returns the holders that prevent unmounting. Omits mounts and checkpoints, which the run unmounts itself. */
    static List<Drains.Row> users(String node, Openness openness) {
        return rows(node, openness, false);
    }

    /** Everything that keeps a volume open, mounts too. */
    static List<Drains.Row> all(String node, Openness openness) {
        return rows(node, openness, true);
    }

    private static List<Drains.Row> rows(String node, Openness openness, boolean mounts) {
        List<Drains.Row> rows = new ArrayList<>();
        for (Map.Entry<String, List<Holder>> held : new TreeMap<>(openness.holders()).entrySet()) {
            for (Holder holder : held.getValue()) {
                boolean ours = holder.kind() == Holder.Kind.MOUNT || holder.kind() == Holder.Kind.CHECKPOINT;
                if (mounts || !ours) {
                    String word = holder.kind().word();
                    rows.add(Drains.Row.ofUser(
                            holder.name(),
                            node,
                            held.getKey(),
                            word,
                            holder.kind() == Holder.Kind.PROCESS ? "program" : word));
                }
            }
        }
        return rows;
    }

    /** Lists the first five holders for a message, and counts the rest. */
    static String words(List<Drains.Row> rows) {
        String few = String.join(
                "; ",
                rows.stream()
                        .limit(5)
                        .map(row -> "%s: %s (%s)".formatted(row.state(), row.what(), row.left()))
                        .toList());
        return rows.size() <= 5 ? few : few + "; and " + (rows.size() - 5) + " more";
    }
}
