package io.quiesce.steps.finalcheck;

import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.WARNING;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Judges one application by the answers of the hosts where it may run. Pure. */
final class ApplicationResult {

    private ApplicationResult() {}

    /**
     * An application that runs anywhere is fine. It may have moved, and a second copy could corrupt its data.
     *
     * @param stoppedOn the hosts where a run stopped it; only there does the restart start it
     * @param answers whether it runs, for each host that answers and may run it
     */
    static CheckResult evaluate(
            String cluster,
            String application,
            List<String> stoppedOn,
            Map<String, Reading<Boolean>> answers,
            Remedy restart) {
        CheckReport report = new CheckReport("Application " + application, cluster);
        List<String> running = new ArrayList<>();
        Map<String, String> unread = new TreeMap<>();
        new TreeMap<>(answers).forEach((host, answer) -> {
            if (answer instanceof Reading.NotRead<Boolean> failed) {
                unread.put(host, failed.why());
            } else if (answer.orElseThrow()) {
                running.add(host);
            }
        });
        if (!running.isEmpty()) {
            return report.build(OK, "%s runs on %s.".formatted(application, Naming.all(running)));
        }
        if (!unread.isEmpty()) {
            unread.forEach(
                    (host, why) -> report.node(host, application + " unknown").line(host + ": " + why));
            return report.advice("Check its running command in the inventory.")
                    .build(WARNING, "The state of %s is unknown.".formatted(application));
        }
        if (stoppedOn.isEmpty()) {
            return report.advice("No run stopped it. Start it by hand.")
                    .build(WARNING, "%s is not running on any reachable host.".formatted(application));
        }
        stoppedOn.forEach(host -> report.node(host, application + " stopped"));
        return report.remedy(restart).advice("Start it.").build(WARNING, application + " is stopped.");
    }
}
