package io.quiesce.runs.web;

import io.quiesce.plan.Remedy;
import io.quiesce.runs.control.ClusterPrivileges;
import io.quiesce.runs.control.NextRunStarter;
import io.quiesce.runs.control.RemainingNodes;
import io.quiesce.runs.control.RepeatedRun;
import io.quiesce.runs.control.StartButton;
import io.quiesce.runs.control.StartButtons;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.history.RunState;
import io.quiesce.runs.history.StartableRunbooks;
import io.quiesce.runs.search.LastRuns;
import io.quiesce.runs.visitor.Privilege;
import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.util.UriComponentsBuilder;

/** Starts a run with one click: a remedy, the runbook that an end event names, or an earlier run again. */
@Controller
final class NextRunPage {

    private final RunList runs;
    private final StartableRunbooks startable;
    private final LastRuns lastRuns;
    private final RepeatedRun again;
    private final RemainingNodes remaining;
    private final StartButtons buttons;
    private final NextRunStarter starter;
    private final ClusterPrivileges privileges;

    NextRunPage(
            RunList runs,
            StartableRunbooks startable,
            LastRuns lastRuns,
            RepeatedRun again,
            RemainingNodes remaining,
            StartButtons buttons,
            NextRunStarter starter,
            ClusterPrivileges privileges) {
        this.runs = runs;
        this.startable = startable;
        this.lastRuns = lastRuns;
        this.again = again;
        this.remaining = remaining;
        this.buttons = buttons;
        this.starter = starter;
        this.privileges = privileges;
    }

    /** @param after the ended run whose reason the new one takes over */
    @PostMapping("/runs/remedy")
    String remedy(
            @RequestParam(defaultValue = "") String cluster,
            @RequestParam(defaultValue = "") String runbook,
            @RequestParam(defaultValue = "") String node,
            @RequestParam Optional<String> after,
            Visitor visitor) {
        privileges.require(visitor, Privilege.START, cluster);
        StartButton button = buttons.require(cluster, new Remedy(runbook, node), startable.runbooks());
        String reason = after.map(this::find)
                .filter(run -> !run.isActive() && run.cluster().equals(cluster))
                .map(NextRunStarter::reasonAfter)
                .orElseGet(() -> button.label() + ", as a check advised");
        return starter.begunBy(button, cluster).map(NextRunPage::toRun).orElseGet(() -> start(button, cluster, reason));
    }

    /** Starts the runbook that the end event names, or the same one again if the plan was rejected. */
    @PostMapping("/runs/{runId}/next")
    String next(@PathVariable String runId, Visitor visitor) {
        privileges.requireOnRun(visitor, Privilege.START, runId);
        RunFacts run = find(runId);
        if (again.isRejected(run)) {
            return again(runId, visitor);
        }
        StartButton button = buttons.next(run, startable.ends())
                .orElseThrow(() -> RunRefused.notNow("No runbook follows the end of this run."));
        return starter.begunBy(button, run.cluster()).map(NextRunPage::toRun).orElseGet(() -> {
            requireCurrent(lastRuns.determinesState(run), run);
            return start(button, run.cluster(), NextRunStarter.reasonAfter(run));
        });
    }

    /** Starts the runbook of an ended run with the same values. */
    @PostMapping("/runs/{runId}/again")
    String again(@PathVariable String runId, Visitor visitor) {
        privileges.requireOnRun(visitor, Privilege.START, runId);
        RunFacts run = find(runId);
        StartButton button = again.button(run)
                .filter(any -> !run.isActive())
                .orElseThrow(() -> RunRefused.notNow("This run cannot be started again."));
        if (run.state() == RunState.planned) {
            return toRun(starter.start(button.runbook(), again.values(runId)));
        }
        return toRun(starter.begunBy(button, run.cluster()).orElseGet(() -> {
            requireCurrent(again.isLast(run), run);
            return starter.start(button.runbook(), again.values(runId));
        }));
    }

    /** Starts a new series for the nodes that an ended one has left. */
    @PostMapping("/runs/{runId}/remaining")
    String remaining(@PathVariable String runId, Visitor visitor) {
        privileges.requireOnRun(visitor, Privilege.START, runId);
        RunFacts run = find(runId);
        StartButton button = remaining
                .button(run)
                .orElseThrow(() ->
                        RunRefused.notNow("This run is not the latest series, is still at work, or has left no node."));
        return toRun(starter.begunBy(button, run.cluster())
                .orElseGet(() -> starter.start(button.runbook(), remaining.values(runId))));
    }

    /** Leads to the new run, or to the start form if that asks for more than the button knows. */
    private String start(StartButton button, String cluster, String reason) {
        Map<String, Object> values = NextRunStarter.startValues(button, cluster, reason);
        if (!starter.needsForm(button)) {
            return toRun(starter.start(button.runbook(), values));
        }
        UriComponentsBuilder form = UriComponentsBuilder.fromPath("/start/" + button.runbook());
        values.keySet().forEach(name -> form.queryParam(name, "{" + name + "}"));
        return "redirect:" + form.encode().buildAndExpand(values).toUriString();
    }

    private RunFacts find(String runId) {
        return runs.find(runId).orElseThrow(() -> RunRefused.unknown("run", runId));
    }

    private static void requireCurrent(boolean isCurrent, RunFacts run) {
        if (!isCurrent) {
            throw RunRefused.notNow("Other runs have worked on %s since this one.".formatted(run.cluster()));
        }
    }

    private static String toRun(String runId) {
        return "redirect:/runs/" + runId;
    }
}
