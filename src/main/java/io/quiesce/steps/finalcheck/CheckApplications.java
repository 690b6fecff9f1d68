package io.quiesce.steps.finalcheck;

import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.WARNING;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.StoppedApplications;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Check applications",
        keywords = {"status", "state", "service"},
        text = "For a status runbook. Asks the hosts whether the applications of the inventory run. "
                + "One that runs nowhere makes the cluster degraded.",
        parts = RestartRemedy.class,
        inputs =
                @Described.Input(
                        name = "which",
                        label = "Which",
                        text = "stopped: those that a run has stopped and no run has started since. all: every one.",
                        kind = InputKind.CHOICE,
                        choices = {"stopped", "all"},
                        defaultValue = "stopped"),
        raisesStepFailed = false)
@Component
final class CheckApplications implements Step {

    @Override
    public Outcome run(Run run) {
        Cluster cluster = run.cluster();
        boolean all = "all".equals(run.inputs().get("which"));

        Remedy restart = new Remedy(RestartRemedy.runbookId(run), null);
        List<CheckResult> found = new ArrayList<>();
        for (Application application : cluster.applications()) {
            List<String> halted = StoppedApplications.nodesToStart(run, application.name());
            List<String> stoppedOn = cluster.nodeNames().stream()
                    .filter(application::mayRunOn)
                    .filter(halted::contains)
                    .toList();
            if (all || !stoppedOn.isEmpty()) {
                found.add(ApplicationResult.evaluate(
                        cluster.name(), application.name(), stoppedOn, ask(run, application), restart));
            }
        }
        run.memory().checks().save(found, run.now());
        return Outcome.done();
    }

    private Map<String, Reading<Boolean>> ask(Run run, Application application) {
        List<String> hosts = AbsentHosts.answering(run).stream()
                .filter(application::mayRunOn)
                .toList();
        Map<String, Reading<Boolean>> answers = new HashMap<>();
        Applications applications = new Applications(run.runner());
        run.nodesNamed(hosts)
                .ifAny()
                .ask(host -> applications.isRunning(host, application))
                .forEach((host, answer) -> answers.put(host.node(), answer));
        return answers;
    }

    /** Judges one application by the answers of the hosts where it may run. Pure. */
    private static final class ApplicationResult {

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
                unread.forEach((host, why) ->
                        report.node(host, application + " unknown").line(host + ": " + why));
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
}
