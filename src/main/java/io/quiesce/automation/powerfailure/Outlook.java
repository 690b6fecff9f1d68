package io.quiesce.automation.powerfailure;

import io.quiesce.core.facts.Naming;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What would become of a cluster, or of each cluster of a site, if the power failed now. Pure. */
public record Outlook(Instant checkedAt, List<Fate> clusters) {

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
    public record Fate(String cluster, Course course, String why) {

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
    static List<Fate> inSite(List<List<Fate>> tiers, boolean goesOn, boolean hasBattery) {
        List<Fate> fates = new ArrayList<>();
        for (int tier = 0; tier < tiers.size(); tier++) {
            List<String> holding = tiers.subList(0, goesOn ? tier : tiers.size()).stream()
                    .flatMap(List::stream)
                    .filter(Fate::waits)
                    .map(Fate::cluster)
                    .toList();
            tiers.get(tier)
                    .forEach(own -> fates.add(
                            own.course() != Course.unattended || holding.isEmpty()
                                    ? own
                                    : heldBy(own, Naming.all(holding), goesOn, hasBattery)));
        }
        return fates;
    }

    private static Fate heldBy(Fate own, String others, boolean goesOn, boolean hasBattery) {
        if (goesOn && hasBattery) {
            return new Fate(
                    own.cluster(),
                    Course.unattended,
                    "It waits for %s until the last moment. %s"
                            .formatted(others, own.why())
                            .strip());
        }
        String why = goesOn
                ? "It comes after %s, and the site has no battery time."
                : "The site's plan waits because of %s.";
        return new Fate(own.cluster(), Course.waits, why.formatted(others));
    }

    /** Returns the clusters that wait now, and did not in an earlier outlook. */
    List<Fate> worseThan(List<Fate> before) {
        return clusters.stream()
                .filter(now -> now.waits()
                        && before.stream()
                                .noneMatch(
                                        then -> then.waits() && then.cluster().equals(now.cluster())))
                .toList();
    }
}
