package io.quiesce.runs.overview;

import io.quiesce.basics.Durations;
import io.quiesce.command.NodePresence;
import io.quiesce.plan.Naming;
import io.quiesce.runs.history.Tone;
import io.quiesce.runs.live.NodeSeen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
        List<String> troubles = troubleSentences(questions, longest, stuck, clusters);
        String text = String.join(" ", troubles.isEmpty() ? calmSentences(clusters) : troubles);
        return new Headline(tone(questions, stuck, clusters), text);
    }

    private static Tone tone(long questions, long stuck, List<ClusterNow> clusters) {
        if (questions > 0) {
            return Tone.waits;
        }
        if (stuck > 0 || clusters.stream().anyMatch(cluster -> cluster.tone() == Tone.bad)) {
            return Tone.bad;
        }
        boolean anyToBringBack = clusters.stream().map(ClusterNow::next).anyMatch(Optional::isPresent);
        boolean anySeen = clusters.stream().map(ClusterNow::latestSighting).anyMatch(Optional::isPresent);
        return anySeen && !anyToBringBack ? Tone.good : Tone.over;
    }

    private static List<String> troubleSentences(
            long questions, @Nullable Duration longest, long stuck, List<ClusterNow> clusters) {
        List<String> sentences = new ArrayList<>();
        if (questions > 0 && longest != null) {
            String waiting = Naming.counted(questions, "question") + " " + Naming.verb(questions, "waits", "wait");
            sentences.add("%s for a person, the first for %s.".formatted(waiting, Durations.roughText(longest)));
        }
        if (stuck > 0) {
            sentences.add("%s %s stuck.".formatted(Naming.counted(stuck, "step"), Naming.verb(stuck, "is", "are")));
        }
        sentences.addAll(clusterSentences(clusters, cluster -> cluster.tone() == Tone.bad));
        return sentences;
    }

    private static List<String> calmSentences(List<ClusterNow> clusters) {
        List<String> sentences = new ArrayList<>(List.of("No question is open."));
        sentences.addAll(clusterSentences(clusters, cluster -> cluster.next().isPresent()));
        sentences.add(nodesSentence(clusters));
        return sentences;
    }

    private static List<String> clusterSentences(List<ClusterNow> clusters, Predicate<ClusterNow> wanted) {
        return clusters.stream()
                .filter(wanted)
                .limit(NAMED)
                .map(ClusterNow::sentence)
                .toList();
    }

    private static String nodesSentence(List<ClusterNow> clusters) {
        List<NodeSeen> nodes =
                clusters.stream().flatMap(cluster -> cluster.nodes().stream()).toList();
        long off = NodeSeen.count(nodes, NodePresence.DOWN);
        long on = NodeSeen.count(nodes, NodePresence.UP);
        if (off > 0) {
            return "%d of %s %s off."
                    .formatted(off, Naming.counted(nodes.size(), "node"), Naming.verb(off, "is", "are"));
        }
        long unseen = nodes.stream().filter(node -> node.at() == null).count();
        long silent = nodes.size() - on - unseen;
        if (silent == 0 && on > 0) {
            return "All %s that were looked at are on.".formatted(Naming.counted(on, "node"));
        }
        return unseen == nodes.size()
                ? "No run has looked at a node yet."
                : "%s %s silent.".formatted(Naming.counted(silent, "node"), Naming.verb(silent, "was", "were"));
    }
}
