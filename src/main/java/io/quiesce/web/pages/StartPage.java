package io.quiesce.web.pages;

import io.quiesce.core.facts.Remedy;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.Holds;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.GivenValues;
import io.quiesce.web.control.NextRunStarter;
import io.quiesce.web.control.PlanOnlyStarter;
import io.quiesce.web.control.ReleaseRequests;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.control.StartForm;
import io.quiesce.web.control.StartFormReader;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** Shows a runbook's start form for one cluster, and starts the run. */
@Controller
record StartPage(
        StartableRunbooks startable,
        StartButtons buttons,
        StartFormReader forms,
        NextRunStarter starter,
        ReleaseRequests releases,
        ClusterPrivileges privileges,
        Holds holds,
        PlanOnlyStarter plans,
        RepeatedRun again,
        RunList runs) {

    /** The parameter that names an earlier run, whose values the form then shows. No form field can have this name. */
    static final String LIKE = "like-run";

    /** The fields that a link may fill in. Others keep the defaults of the form's author. */
    private static final Set<String> PREFILLED = Set.of("node", "reason");

    @GetMapping("/start/{key}")
    ModelAndView show(@PathVariable String key, @RequestParam Map<String, String> query, Visitor visitor) {
        String cluster = query.getOrDefault(StartForm.CLUSTER, "");
        privileges.require(visitor, privileges.neededToPlan(visitor, cluster), cluster);
        boolean planOnly = isPlanOnly(query, visitor, cluster);
        StartableRunbook runbook = runbook(key, cluster);
        Map<String, String> given = new HashMap<>(query);
        given.keySet().retainAll(PREFILLED);
        if (query.containsKey(LIKE)) {
            visitor.require(Privilege.SEE_RUNS);
            given.putAll(valuesOf(query.getOrDefault(LIKE, ""), key, cluster));
        }
        return forms.read(key, cluster, given)
                .map(form -> page(runbook, form, planOnly))
                .orElseGet(() -> inTasklist(key, cluster, planOnly));
    }

    private Map<String, String> valuesOf(String runId, String key, String cluster) {
        return runs.find(runId)
                .filter(run -> run.runbook().key().equals(key) && run.cluster().equals(cluster))
                .map(run -> again.texts(run.id()))
                .orElseThrow(() -> RequestRefused.unknown("run of this runbook on this cluster", runId));
    }

    /** Leads to the new run. A refused start shows the form again, with the reason and all that was typed. */
    @PostMapping("/start/{key}")
    ModelAndView start(@PathVariable String key, @RequestParam Map<String, String> sent, Visitor visitor) {
        String cluster = sent.getOrDefault(StartForm.CLUSTER, "");
        privileges.require(visitor, privileges.neededToPlan(visitor, cluster), cluster);
        boolean planOnly = isPlanOnly(sent, visitor, cluster);
        StartableRunbook runbook = runbook(key, cluster);
        Optional<StartForm> form = forms.read(key, cluster, Map.of());
        if (form.isEmpty()) {
            return inTasklist(key, cluster, planOnly);
        }
        try {
            Map<String, @Nullable Object> values = form.get().variables(sent);
            String runId = planOnly
                    ? plans.start(visitor, key, cluster, GivenValues.variables(values))
                    : starter.start(key, values);
            return new ModelAndView("redirect:/runs/" + runId);
        } catch (RequestRefused refused) {
            ModelAndView page =
                    page(runbook, form.get().filledWith(sent), planOnly).addObject("refusal", refused.sentence());
            page.setStatus(HttpStatusCode.valueOf(refused.status()));
            return page;
        }
    }

    /**
     * A visitor who may not start runs can only plan. Others ask for that with {@code plan-only}, a name that no form
     * field can have.
     */
    private boolean isPlanOnly(Map<String, String> parameters, Visitor visitor, String cluster) {
        return parameters.containsKey("plan-only") || !privileges.mayStart(visitor, cluster);
    }

    /** @throws RequestRefused if the cluster is unknown, or the runbook is not one of its stack */
    private StartableRunbook runbook(String key, String cluster) {
        List<StartableRunbook> runbooks = startable.runbooks();
        buttons.require(cluster, new Remedy(key, null), runbooks);
        return runbooks.stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    private ModelAndView page(StartableRunbook runbook, StartForm form, boolean planOnly) {
        return new ModelAndView(
                        "start",
                        Map.of(
                                "runbook",
                                runbook,
                                "form",
                                form,
                                "rule",
                                releases.beforeStart(runbook.key(), form.cluster())))
                .addObject("planOnly", planOnly)
                .addObject("hold", holds.findAll().get(form.cluster()));
    }

    /** Redirects to Tasklist's start form. The key and the cluster are already validated, and need no escaping. */
    private static ModelAndView inTasklist(String key, String cluster, boolean planOnly) {
        if (planOnly) {
            throw RequestRefused.wrong(
                    "This page cannot show the start form of %s. Use the command 'quiesce plan' for a plan-only run."
                            .formatted(key));
        }
        return new ModelAndView(
                "redirect:/camunda/app/tasklist/default/#/?processStart=%s&cluster=%s".formatted(key, cluster));
    }
}
