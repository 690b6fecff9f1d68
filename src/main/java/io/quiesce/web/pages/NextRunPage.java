package io.quiesce.web.pages;

import static org.springframework.web.bind.annotation.RequestMethod.GET;
import static org.springframework.web.bind.annotation.RequestMethod.POST;

import io.quiesce.core.facts.Remedy;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.row.RunState;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.NextRunStarter;
import io.quiesce.web.control.RemainingNodes;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.control.StartForm;
import io.quiesce.web.control.StartFormReader;
import io.quiesce.web.history.LastRuns;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.util.UriComponentsBuilder;

/** Serves the buttons that start a remedy, the runbook that an end event names, or an earlier run again. GET asks for the reason, and POST starts the run. */
@Controller
record NextRunPage(
        RunList runs,
        StartableRunbooks startable,
        LastRuns lastRuns,
        RepeatedRun again,
        RemainingNodes remaining,
        StartButtons buttons,
        NextRunStarter starter,
        ClusterPrivileges privileges,
        StartFormReader forms) {

    private static final String REASON = "reason";
    private static final String NO_REASON = "(no reason given)";

    /** @param after the ended run whose reason is offered */
    @RequestMapping(
            path = "/runs/remedy",
            method = {GET, POST})
    ModelAndView remedy(
            @RequestParam(defaultValue = "") String cluster,
            @RequestParam(defaultValue = "") String runbook,
            @RequestParam(defaultValue = "") String node,
            @RequestParam Optional<String> after,
            Visitor visitor,
            HttpServletRequest request) {
        privileges.require(visitor, Privilege.START, cluster);
        StartButton button = buttons.require(cluster, new Remedy(runbook, node), startable.runbooks());
        String offered = after.map(this::find)
                .filter(run -> !run.isActive() && run.cluster().equals(cluster))
                .map(RunFacts::reason)
                .orElse("");
        return starter.findStartedRun(button, cluster)
                .map(NextRunPage::toRun)
                .orElseGet(() -> start(button, cluster, offered, request));
    }

    /** Starts the runbook that the end event names, or the same one again if the plan was rejected. */
    @RequestMapping(
            path = "/runs/{runId}/next",
            method = {GET, POST})
    ModelAndView next(@PathVariable String runId, Visitor visitor, HttpServletRequest request) {
        privileges.requireOnRun(visitor, Privilege.START, runId);
        RunFacts run = find(runId);
        if (again.isRejected(run)) {
            return again(runId, true, visitor, request);
        }

        StartButton button = buttons.findFollowUp(run, startable.ends())
                .orElseThrow(() -> RequestRefused.notNow("No runbook follows the end of this run."));
        return starter.findStartedRun(button, run.cluster())
                .map(NextRunPage::toRun)
                .orElseGet(() -> {
                    requireCurrent(lastRuns.determinesState(run), run);
                    return start(button, run.cluster(), run.reason(), request);
                });
    }

    /**
     * Starts the runbook of an ended run with the same values. GET leads to its start form, which shows them.
     *
     * @param same whether GET asks only for the reason
     */
    @RequestMapping(
            path = "/runs/{runId}/again",
            method = {GET, POST})
    ModelAndView again(
            @PathVariable String runId,
            @RequestParam(defaultValue = "false") boolean same,
            Visitor visitor,
            HttpServletRequest request) {
        privileges.requireOnRun(visitor, Privilege.START, runId);
        RunFacts run = find(runId);
        StartButton button = again.button(run)
                .filter(any -> !run.isActive())
                .orElseThrow(() -> RequestRefused.notNow("This run cannot be started again."));
        if (!same
                && !isPost(request)
                && forms.read(button.runbook(), run.cluster(), Map.of()).isPresent()) {
            return toForm(button, Map.of(StartForm.CLUSTER, run.cluster(), StartPage.LIKE, run.id()));
        }
        if (run.state() == RunState.planned) {
            return askOrStart(button, run.cluster(), run.reason(), again.values(runId), request);
        }
        return starter.findStartedRun(button, run.cluster())
                .map(NextRunPage::toRun)
                .orElseGet(() -> {
                    requireCurrent(again.isLast(run), run);
                    return askOrStart(button, run.cluster(), run.reason(), again.values(runId), request);
                });
    }

    /** Starts a new series for the nodes that an ended one has left. */
    @RequestMapping(
            path = "/runs/{runId}/remaining",
            method = {GET, POST})
    ModelAndView remaining(@PathVariable String runId, Visitor visitor, HttpServletRequest request) {
        privileges.requireOnRun(visitor, Privilege.START, runId);
        RunFacts run = find(runId);
        StartButton button = remaining
                .button(run)
                .orElseThrow(() -> RequestRefused.notNow(
                        "This run is not the latest series, is still running, or has left no node."));
        return starter.findStartedRun(button, run.cluster())
                .map(NextRunPage::toRun)
                .orElseGet(() -> askOrStart(button, run.cluster(), run.reason(), remaining.values(runId), request));
    }

    /** Redirects to the start form if the runbook needs more values than the button supplies. */
    private ModelAndView start(StartButton button, String cluster, String offered, HttpServletRequest request) {
        if (!starter.needsForm(button)) {
            return askOrStart(
                    button, cluster, offered, NextRunStarter.startValues(button, cluster, NO_REASON), request);
        }

        return toForm(button, NextRunStarter.startValues(button, cluster, offered));
    }

    private static boolean isPost(HttpServletRequest request) {
        return request.getMethod().equals("POST");
    }

    private static ModelAndView toForm(StartButton button, Map<String, Object> values) {
        UriComponentsBuilder form = UriComponentsBuilder.fromPath("/start/" + button.runbook());
        values.keySet().forEach(name -> form.queryParam(name, "{" + name + "}"));
        return new ModelAndView(
                "redirect:" + form.encode().buildAndExpand(values).toUriString());
    }

    /** @param values the start variables; their reason is used only if the request has none */
    private ModelAndView askOrStart(
            StartButton button,
            String cluster,
            String offered,
            Map<String, Object> values,
            HttpServletRequest request) {
        if (!isPost(request)) {
            return new ModelAndView(
                    "reason",
                    Map.of(
                            "button",
                            button,
                            "cluster",
                            cluster,
                            "offered",
                            offered.equals(NO_REASON) ? "" : offered,
                            "longest",
                            RunAbort.MAX_REASON));
        }
        Map<String, Object> given = new HashMap<>(values);
        Optional.ofNullable(request.getParameter(REASON)).ifPresent(reason -> given.put(REASON, reason));
        return toRun(starter.start(button.runbook(), given));
    }

    private RunFacts find(String runId) {
        return runs.find(runId).orElseThrow(() -> RequestRefused.unknown("run", runId));
    }

    private static void requireCurrent(boolean isCurrent, RunFacts run) {
        if (!isCurrent) {
            throw RequestRefused.notNow("Other runs have worked on %s since this one.".formatted(run.cluster()));
        }
    }

    private static ModelAndView toRun(String runId) {
        return new ModelAndView("redirect:/runs/" + runId);
    }
}
