package io.quiesce.web.pages;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.HoldRequests;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.SortedMap;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page on which people put clusters on hold, and lift the holds. */
@Controller
record HoldPages(Holds holds, HoldRequests requests, ClusterPrivileges privileges, Inventory inventory) {

    @GetMapping("/holds")
    String show(@RequestParam(defaultValue = "") String cluster, Model model, Visitor visitor) {
        SortedMap<String, Hold> held = holds.findAll();
        model.addAttribute("holds", List.copyOf(held.values()));
        model.addAttribute(
                "clusters",
                inventory.clusters().stream()
                        .map(Cluster::name)
                        .filter(name -> !held.containsKey(name) && privileges.mayHold(visitor, name))
                        .toList());
        model.addAttribute("selected", cluster);
        model.addAttribute("privileges", privileges);
        model.addAttribute("today", requests.today());
        model.addAttribute("longestReason", RunAbort.MAX_REASON);
        return "holds";
    }

    @PostMapping("/holds")
    String place(
            @RequestParam(defaultValue = "") String cluster,
            @RequestParam(defaultValue = "") String until,
            @RequestParam(defaultValue = "") String reason,
            Visitor visitor) {
        requests.place(cluster, until, reason, visitor);
        return "redirect:/holds";
    }

    @PostMapping("/holds/lift")
    String lift(
            @RequestParam(defaultValue = "") String cluster,
            @RequestParam(defaultValue = "") String reason,
            Visitor visitor) {
        requests.lift(cluster, reason, visitor);
        return "redirect:/holds";
    }
}
