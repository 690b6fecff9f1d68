package io.quiesce.runs;

import io.quiesce.basics.Durations;
import io.quiesce.command.NodePresence;
import io.quiesce.plan.Naming;
import io.quiesce.runs.ClusterNodes.NodeSeen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first line of the front page: open questions, stuck steps and the state of the clusters. Pure. */
record Headline(Tone tone, String sentence) {

    /** The most clusters that the headline names. The page below lists them all. */
    private static final int NAMED = 2;

    /**
     * @param questions the number of questions that wait for a person
     * @param longest how long the oldest question has waited; null if there is none
     * @param stuck the number of stuck steps
     */
    static Headline of(long questions, @Nullable Duration longest, long stuck, List<ClusterNow> clusters) {
        List<String> sentences = new ArrayList<>();
        if (questions > 0 && longest != null) {
            sentences.add("%s %s for a person, the first for %s."
                    .formatted(
                            Naming.counted(questions, "question"),
                            Naming.verb(questions, "waits", "wait"),
                            Durations.roughText(longest)));
        }
        if (stuck > 0) {
            sentences.add("%s %s stuck.".formatted(Naming.counted(stuck, "step"), Naming.verb(stuck, "is", "are")));
        }
        List<ClusterNow> bad =
                clusters.stream().filter(cluster -> cluster.tone() == Tone.bad).toList();
        bad.stream().limit(NAMED).forEach(cluster -> sentences.add(cluster.sentence()));
        List<ClusterNow> left = clusters.stream()
                .filter(cluster -> cluster.tone() != Tone.bad && cluster.next().isPresent())
                .toList();
        if (sentences.isEmpty()) {
            sentences.add("No question is open.");
            left.stream().limit(NAMED).forEach(cluster -> sentences.add(cluster.sentence()));
            sentences.add(nodes(clusters));
        }
        Tone tone = questions > 0
                ? Tone.waits
                : stuck > 0 || !bad.isEmpty()
                        ? Tone.bad
                        : left.isEmpty() && isAnySeen(clusters) ? Tone.good : Tone.over;
        return new Headline(tone, String.join(" ", sentences));
    }

    private static boolean isAnySeen(List<ClusterNow> clusters) {
        return clusters.stream().anyMatch(cluster -> cluster.seen().isPresent());
    }

    private static String nodes(List<ClusterNow> clusters) {
        List<NodeSeen> nodes =
                clusters.stream().flatMap(cluster -> cluster.nodes().stream()).toList();
        long off = count(nodes, NodePresence.DOWN);
        long on = count(nodes, NodePresence.UP);
        if (off > 0) {
            return "%d of %s %s off."
                    .formatted(off, Naming.counted(nodes.size(), "node"), Naming.verb(off, "is", "are"));
        }
        long unseen = nodes.stream().filter(node -> node.at() == null).count();
        return on + unseen == nodes.size() && on > 0
                ? "All %s that were looked at are on.".formatted(Naming.counted(on, "node"))
                : unseen == nodes.size()
                        ? "No run has looked at a node yet."
                        : "%s silent.".formatted(silent(nodes.size() - on - unseen));
    }

    private static String silent(long number) {
        return Naming.counted(number, "node") + " " + Naming.verb(number, "was", "were");
    }

    private static long count(List<NodeSeen> nodes, NodePresence presence) {
        return nodes.stream().filter(node -> node.presence() == presence).count();
    }
}
