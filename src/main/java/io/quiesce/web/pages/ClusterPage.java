package io.quiesce.web.pages;

import io.quiesce.automation.status.MaintenanceWindows;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.Holds;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.overview.Overview;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page of one cluster. It shows stored results, and contacts no host. */
@Controller
record ClusterPage(
        Inventory inventory,
        Overview overview,
        ClusterPrivileges privileges,
        Holds holds,
        MaintenanceWindows windows,
        StartableRunbooks startable) {

    /** A run may name a site as its cluster. A site has no state of its own, so its link leads to the front page. */
    @GetMapping("/clusters/{name}")
    String show(@PathVariable String name, Model model, Visitor visitor) {
        if (inventory.site(name).isPresent()) {
            return "redirect:/#site-{name}";
        }
        Cluster cluster = inventory.cluster(name).orElseThrow(() -> RequestRefused.unknown("cluster", name));
        model.addAttribute("detail", overview.cluster(cluster));
        model.addAttribute("privileges", privileges);
        model.addAttribute("hold", holds.findAll().get(name));
        model.addAttribute("windows", windows.findNext());
        model.addAttribute("ownChecks", startable.checks(cluster));
        model.addAttribute("mayAudit", visitor.has(Privilege.SEE_AUDIT));
        return "cluster";
    }
}
