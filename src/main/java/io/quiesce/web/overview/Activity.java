package io.quiesce.web.overview;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Readiness;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The text beside a cluster's state on the front page. It describes the active run, or else the last run or the result
 * of the scheduled readiness check. Pure.
 *
 * @param sign null if the text needs nobody's attention
 * @param runId the run to link to; null if there is none, or the cluster's button opens it
 */
record Activity(
        @Nullable StatusIcon sign,
        String text,
        String detail,
        @Nullable String runId) {

    /** The worst answer first. */
    private static final List<Answer> GRAVITY = List.of(Answer.BLOCKED, Answer.UNKNOWN, Answer.WARNINGS, Answer.READY);

    static Activity of(ClusterNow cluster, List<StartableRunbook> runbooks, PageTime time) {
        ClusterLockHolder use = cluster.use();
        if (use != null) {
            String who = "%s, for %s"
                    .formatted(use.lock().person(), time.since(use.lock().takenAt()));
            return new Activity(StatusIcon.of(use.tone()), use.stateWithNode(), who, null);
        }
        RunFacts last = cluster.last();
        if (last != null && (cluster.readiness().isEmpty() || explainsState(cluster))) {
            return ofRun(last, time);
        }
        return cluster.readiness().stream()
                .min(Comparator.comparing(readiness -> GRAVITY.indexOf(readiness.answer())))
                .map(worst -> ofReadiness(cluster, worst, runbooks, time))
                .orElse(new Activity(null, "", "No run yet", null));
    }

    /**
     * A site has no state of its own, so it shows its last run until a newer readiness check exists.
     *
     * @param members the clusters of the site
     */
    static Activity ofSite(ClusterNow site, List<ClusterNow> members, List<StartableRunbook> runbooks, PageTime time) {
        if (site.use() != null) {
            return of(site, runbooks, time);
        }
        List<String> locked = members.stream()
                .filter(each -> each.use() != null)
                .map(ClusterNow::name)
                .toList();
        if (!locked.isEmpty()) {
            return new Activity(null, "A shutdown could not start now", "locked: " + String.join(", ", locked), null);
        }
        RunFacts last = site.last();
        Instant ended = last == null ? null : last.ended();
        return last != null
                        && ended != null
                        && site.readiness().stream()
                                .allMatch(each -> each.checkedAt().isBefore(ended))
                ? ofRun(last, time)
                : of(site, runbooks, time);
    }

    private static boolean explainsState(ClusterNow cluster) {
        return !cluster.state().serves() && (cluster.lastLeftWork() || cluster.lastTone() == Tone.bad);
    }

    private static Activity ofRun(RunFacts run, PageTime time) {
        String ending = (run.node().isEmpty() ? "" : run.node() + ": ") + ClusterNow.ending(run);
        String when = run.ended() == null ? "" : ", " + time.text(run.ended());
        return new Activity(null, ending, "run by " + run.person() + when, run.id());
    }

    private static Activity ofReadiness(
            ClusterNow cluster, Readiness readiness, List<StartableRunbook> runbooks, PageTime time) {
        String what = subject(cluster, readiness, runbooks);
        String capitalized = Character.toUpperCase(what.charAt(0)) + what.substring(1);
        String text = switch (readiness.answer()) {
            case READY -> "Ready for " + what;
            case WARNINGS -> capitalized + " would have warnings";
            case BLOCKED -> capitalized + " would be blocked";
            case UNKNOWN -> "Readiness for " + what + " is unknown";
        };
        // a colour only where the state does not show the problem already
        boolean isNews =
                readiness.answer() == Answer.BLOCKED && !cluster.state().sign().isTrouble();
        return new Activity(
                isNews ? StatusIcon.warning : null, text, detail(cluster, readiness, time), readiness.runId());
    }

    /** Begins with the age, because the page cuts a long reason short. */
    private static String detail(ClusterNow cluster, Readiness readiness, PageTime time) {
        String detail = "checked " + time.text(readiness.checkedAt());
        if (cluster.state().hasProblemNewerThan(readiness.checkedAt())) {
            detail += ", before this problem";
        }
        if (readiness.answer() == Answer.UNKNOWN && readiness.lastReadyAt() != null) {
            detail += " · last ready " + time.text(readiness.lastReadyAt());
        }
        if (readiness.lastRunSeconds() != null) {
            detail += " · last took " + Durations.exactText(Duration.ofSeconds(readiness.lastRunSeconds()));
        }
        return readiness.reason().isEmpty() ? detail : detail + " · " + readiness.reason();
    }

    private static String subject(ClusterNow cluster, Readiness readiness, List<StartableRunbook> runbooks) {
        if (readiness.runbook().equals(cluster.stack().shutdownRunbook())) {
            return "a shutdown";
        }
        String name = runbooks.stream()
                .filter(runbook -> runbook.key().equals(readiness.runbook()))
                .map(StartableRunbook::name)
                .findFirst()
                .orElse(readiness.runbook());
        return "“" + name + "”" + (readiness.node().isEmpty() ? "" : " on " + readiness.node());
    }
}
