package io.quiesce.web.overview;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Naming;
import io.quiesce.web.history.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first lines of the front page: the worst state first, then runs at work, then questions. It is green only if
 * every cluster serves data and no run holds one. Pure.
 *
 * @param detail the second line
 */
record Headline(StatusIcon sign, String sentence, String detail) {

    /** How many clusters are named for their problems, and how many for their active runs. The page lists them all. */
    private static final int NAMED = 3;

    /** A green headline tells the age of a check that is older than this. */
    private static final Duration OLD = Duration.ofHours(1);

    /**
     * @param questions the number of open questions
     * @param longest how long the oldest of them has waited
     * @param stuck the number of stuck steps
     */
    static Headline of(List<ClusterNow> clusters, long questions, Duration longest, long stuck, Instant now) {
        List<Statement> troubles = troubles(clusters, stuck);
        List<Statement> activity = new ArrayList<>(runsAtWork(clusters));
        if (questions > 0) {
            activity.add(questions(questions, longest));
        }
        String noQuestion = questions == 0 ? "No open questions." : "";
        StatusIcon gravest = Stream.concat(troubles.stream(), activity.stream())
                .map(Statement::sign)
                .min(Comparator.naturalOrder())
                .orElse(StatusIcon.over);
        if (!troubles.isEmpty()) {
            return new Headline(gravest, text(troubles), (text(activity) + " " + noQuestion).strip());
        }
        return activity.isEmpty()
                ? withoutProblems(clusters, noQuestion, now)
                : new Headline(gravest, text(activity), noQuestion);
    }

    /** Adds the nodes that have not yet obeyed a shutdown or a reboot. A headline with such a node is never green. */
    Headline withNodesAtRisk(List<String> nodes) {
        if (nodes.isEmpty()) {
            return this;
        }
        String warning = Naming.firstFew(nodes, NAMED) + " may still go down.";
        return sign.isTrouble()
                ? new Headline(sign, sentence + " " + warning, detail)
                : new Headline(StatusIcon.warning, warning, (sentence + " " + detail).strip());
    }

    /** Names the clusters with a warning, because "off, as planned" alone would hide unflushed data. */
    Headline withWarningsFor(List<String> clusters) {
        String warning = "Read the warnings for %s below. ".formatted(Naming.firstFew(clusters, NAMED));
        return clusters.isEmpty()
                ? this
                : new Headline(sign.isTrouble() ? sign : StatusIcon.warning, sentence, (warning + detail).strip());
    }

    private static List<Statement> troubles(List<ClusterNow> clusters, long stuck) {
        List<Statement> troubles = new ArrayList<>(firstFew(
                clusters.stream()
                        .flatMap(cluster -> cluster.trouble().stream())
                        .sorted(Comparator.comparing(Statement::sign))
                        .toList(),
                "need attention."));
        if (stuck > 0) {
            String steps = Naming.counted(stuck, "step") + " " + Naming.verb(stuck, "is", "are");
            troubles.add(new Statement(StatusIcon.bad, steps + " stuck."));
        }
        return troubles;
    }

    private static List<Statement> runsAtWork(List<ClusterNow> clusters) {
        List<Statement> runs = new ArrayList<>();
        for (ClusterNow cluster : clusters) {
            ClusterLockHolder use = cluster.use();
            if (use != null && use.tone() == Tone.work) {
                runs.add(new Statement(StatusIcon.work, "%s: %s.".formatted(use.place(), use.state())));
            }
        }
        // the run of a site holds several clusters
        return firstFew(runs.stream().distinct().toList(), "have an active run.");
    }

    private static List<Statement> firstFew(List<Statement> all, String predicate) {
        int more = all.size() - NAMED;
        // naming a single further cluster takes no more room than counting it
        if (more <= 1) {
            return all;
        }
        String rest = more + " more clusters " + predicate;
        return Stream.concat(
                        all.stream().limit(NAMED),
                        Stream.of(new Statement(all.get(NAMED).sign(), rest)))
                .toList();
    }

    private static Statement questions(long count, Duration longest) {
        String time = Durations.roughText(longest);
        return new Statement(
                StatusIcon.waits,
                count == 1
                        ? "1 open question, asked %s ago.".formatted(time)
                        : "%d open questions, the oldest asked %s ago.".formatted(count, time));
    }

    private static Headline withoutProblems(List<ClusterNow> clusters, String noQuestion, Instant now) {
        List<ClusterState> serving = clusters.stream()
                .filter(cluster -> cluster.use() == null)
                .flatMap(cluster -> cluster.state().valid().stream())
                .toList();
        int count = serving.size();
        if (count == 0) {
            return new Headline(StatusIcon.over, "No active runs. No cluster has a current check.", noQuestion);
        }
        String detail = noQuestion + oldCheck(serving, now).orElse("");
        if (count < clusters.size()) {
            String sentence = "%d of %d clusters %s healthy. The rest have no current check."
                    .formatted(count, clusters.size(), Naming.verb(count, "is", "are"));
            return new Headline(StatusIcon.over, sentence, detail);
        }
        String all = count == 1 ? clusters.get(0).name() + " is" : "All " + count + " clusters are";
        return new Headline(StatusIcon.good, all + " healthy.", detail);
    }

    private static Optional<String> oldCheck(List<ClusterState> states, Instant now) {
        return states.stream()
                .map(state -> Duration.between(state.checkedAt(), now))
                .max(Comparator.naturalOrder())
                .filter(age -> age.compareTo(OLD) > 0)
                .map(age -> " The oldest check was %s ago.".formatted(Durations.roughText(age)));
    }

    private static String text(List<Statement> statements) {
        return statements.stream().map(Statement::sentence).collect(Collectors.joining(" "));
    }
}
