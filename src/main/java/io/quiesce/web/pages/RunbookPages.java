package io.quiesce.web.pages;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.deploy.CustomStartFields;
import io.quiesce.runbooks.deploy.DeployedVersion;
import io.quiesce.runbooks.release.StoredRunbooks;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.overview.RunTones;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of runbooks, and the page of one. */
@Controller
record RunbookPages(
        RunbookViews views,
        StartableRunbooks startable,
        CustomStartFields diagrams,
        Inventory inventory,
        ClusterPrivileges privileges,
        RunSearch search,
        RunTones tones,
        StoredRunbooks stored) {

    /** Each listed version is compared with the shipped files, so the table shows only those near the selected one. */
    private static final int NEARBY_VERSIONS = 10;

    /** @param refusal why the visitor cannot start a plan-only run there; empty if they can */
    public record PlanTarget(String cluster, String refusal) {}

    @GetMapping("/runbooks")
    String list(Model model, Visitor visitor) {
        List<VersionView> current = views.findCurrent();
        Map<String, RunFacts> last = visitor.mayView()
                ? search.lastByRunbook(
                        current.stream().map(each -> each.version().runbook()).toList())
                : Map.of();
        model.addAttribute("runbooks", current);
        model.addAttribute("faulty", stored.findInUse());
        model.addAttribute("last", last);
        model.addAttribute("tones", tones.byRunId(List.copyOf(last.values())));
        return "runbooks";
    }

    @GetMapping("/runbooks/{runbook}")
    String show(
            @PathVariable String runbook,
            @RequestParam(defaultValue = "") String version,
            Model model,
            Visitor visitor) {
        DeployedVersion current = views.requireVersion(runbook, "");
        DeployedVersion selected = views.requireVersion(runbook, version);
        List<VersionView> nearby = views.findAround(selected, NEARBY_VERSIONS);
        VersionView shown = nearby.stream()
                .filter(each -> each.version().equals(selected))
                .findFirst()
                .orElseThrow();
        Optional<StartableRunbook> offered = startable.runbooks().stream()
                .filter(each -> each.key().equals(runbook))
                .findFirst();
        model.addAttribute("shown", shown);
        model.addAttribute(
                "faulty", stored.findFaults(selected.definitionId()).stream().toList());
        model.addAttribute("current", current.number());
        model.addAttribute("versions", nearby);
        model.addAttribute("mayHaveOlder", nearby.size() > 2 * NEARBY_VERSIONS);
        model.addAttribute("diagramChanges", views.differences(shown));
        model.addAttribute("purpose", offered.map(StartableRunbook::purpose).orElse(""));
        model.addAttribute(
                "targets", offered.isPresent() && selected.equals(current) ? planTargets(runbook, visitor) : List.of());
        return "runbook";
    }

    private List<PlanTarget> planTargets(String runbook, Visitor visitor) {
        if (!(visitor.mayStart() || visitor.has(Privilege.PLAN_AS_EDITOR)) || !diagrams.hasPlan(runbook)) {
            return List.of();
        }
        return inventory.clustersAndSites().stream()
                .filter(cluster -> cluster.stack().ownsRunbook(runbook))
                .map(Cluster::name)
                .map(name -> new PlanTarget(
                        name,
                        privileges
                                .refusal(visitor, privileges.neededToPlan(visitor, name), name)
                                .orElse("")))
                .toList();
    }
}
