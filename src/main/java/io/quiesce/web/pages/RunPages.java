package io.quiesce.web.pages;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.history.RunList;
import io.quiesce.web.live.LiveRun;
import io.quiesce.web.live.RunReader;
import io.quiesce.web.live.WholePlans;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.SortedMap;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page of one run, and the page of the attempts that belong to none. */
@Controller
record RunPages(
        RunReader reader,
        RunList runs,
        RefusedAttempts attempts,
        WholePlans plans,
        Inventory inventory,
        ClusterPrivileges privileges,
        Holds holds) {

    private static final int LATEST_ATTEMPTS = 200;

    @GetMapping("/runs/{runId}")
    String run(@PathVariable String runId, Model model, Visitor visitor) {
        LiveRun live = reader.read(runId, 0, null).orElseThrow(() -> runs.unknown(runId));
        model.addAttribute("run", live.run());
        model.addAttribute("missing", runs.deletedPhases(runId));
        model.addAttribute("hasPlan", live.hasPlan());
        model.addAttribute("answer", live.answer());
        model.addAttribute("partOf", live.partOf());
        String cluster = live.run().cluster();
        List<String> clusters = inventory.site(cluster).map(Site::clusters).orElse(List.of(cluster));
        SortedMap<String, Hold> held = holds.findAll();
        model.addAttribute(
                "holds",
                clusters.stream().filter(held::containsKey).map(held::get).toList());
        model.addAttribute("mayStart", privileges.mayStart(visitor, cluster) && !held.containsKey(cluster));
        model.addAttribute("maySteer", privileges.isAllowed(visitor, Privilege.STEER_SERIES, cluster));
        model.addAttribute("mayAbort", privileges.isAllowed(visitor, Privilege.ABORT, cluster));
        model.addAttribute("mayGiveBack", visitor.has(Privilege.GIVE_BACK));
        model.addAttribute("longestReason", RunAbort.MAX_REASON);
        return "run";
    }

    /** The latest plan of a run, with no list cut. */
    @GetMapping("/runs/{runId}/plan")
    String plan(@PathVariable String runId, Model model) {
        model.addAttribute("runId", runId);
        model.addAttribute(
                "title", "Plan: " + plans.requireByRun(runId).path("title").asText());
        return "plan";
    }

    /** Lists refused attempts outside any run, such as starts and deployments. */
    @GetMapping("/runs/refused")
    String refusedAttempts(Model model) {
        model.addAttribute("attempts", attempts.findLatest(LATEST_ATTEMPTS));
        return "refused";
    }
}
