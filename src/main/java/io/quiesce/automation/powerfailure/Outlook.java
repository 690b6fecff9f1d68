package io.quiesce.automation.powerfailure;

import io.quiesce.core.facts.Naming;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What would become of a cluster, or of each cluster of a site, if the power failed now. Pure. */
public record Outlook(Instant checkedAt, List<ClusterPrediction> clusters) {

    /** The names are part of the HTTP API. */
    public enum Course {
        unattended("shuts down unattended"),
        waits("waits for an answer"),
        off("is off"),
        untouched("stays on");

        private final String phrase;

        Course(String phrase) {
            this.phrase = phrase;
        }
    }

    /**
     * The prediction for one cluster.
     *
     * @param why may be empty
     */
    public record ClusterPrediction(String cluster, Course course, String why) {

        public boolean waits() {
            return course == Course.waits;
        }

        public String sentence() {
            return "%s %s. %s".formatted(cluster, course.phrase, why).strip();
        }
    }

    public Outlook {
        clusters = List.copyOf(clusters);
    }

    /**
     * Adjusts the predictions for a site, in which a cluster that waits for an answer holds up others.
     *
     * @param tiers the prediction that each cluster would have alone
     */
    static List<ClusterPrediction> adjustForTiers(
            List<List<ClusterPrediction>> tiers, boolean goesOn, boolean hasBattery) {
        List<ClusterPrediction> predictions = new ArrayList<>();
        for (int tier = 0; tier < tiers.size(); tier++) {
            List<String> holding = tiers.subList(0, goesOn ? tier : tiers.size()).stream()
                    .flatMap(List::stream)
                    .filter(ClusterPrediction::waits)
                    .map(ClusterPrediction::cluster)
                    .toList();
            tiers.get(tier)
                    .forEach(own -> predictions.add(
                            own.course() != Course.unattended || holding.isEmpty()
                                    ? own
                                    : heldBy(own, Naming.all(holding), goesOn, hasBattery)));
        }
        return predictions;
    }

    private static ClusterPrediction heldBy(ClusterPrediction own, String others, boolean goesOn, boolean hasBattery) {
        if (goesOn && hasBattery) {
            return new ClusterPrediction(
                    own.cluster(),
                    Course.unattended,
                    "It waits for %s until the last moment. %s"
                            .formatted(others, own.why())
                            .strip());
        }
        String why = goesOn
                ? "It comes after %s, and the site has no battery time."
                : "The site's plan waits because of %s.";
        return new ClusterPrediction(own.cluster(), Course.waits, why.formatted(others));
    }

    /** Returns the clusters that wait now, and did not in an earlier outlook. */
    List<ClusterPrediction> worseThan(List<ClusterPrediction> before) {
        return clusters.stream()
                .filter(now -> now.waits()
                        && before.stream()
                                .noneMatch(
                                        then -> then.waits() && then.cluster().equals(now.cluster())))
                .toList();
    }
}
