package io.quiesce.web.pages;

import io.quiesce.core.facts.Remedy;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.NextRunStarter;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Starts a check of {@code scripts/checks/} on the nodes that were ticked on a cluster's page. */
@Controller
record ChecksForm(
        Inventory inventory,
        StartableRunbooks startable,
        StartButtons buttons,
        NextRunStarter starter,
        ClusterPrivileges privileges) {

    @PostMapping("/clusters/{name}/checks")
    String start(
            @PathVariable String name,
            @RequestParam(defaultValue = "") String check,
            @RequestParam(name = "node", defaultValue = "") List<String> nodes,
            Visitor visitor) {
        Cluster cluster = inventory.cluster(name).orElseThrow(() -> RequestRefused.unknown("cluster", name));
        privileges.require(visitor, Privilege.START, name);
        buttons.require(name, new Remedy(check, null), startable.checks(cluster));
        if (nodes.isEmpty()) {
            throw RequestRefused.unexpected("node", "", "at least one node");
        }
        Map<String, String> variables = nodes.equals(cluster.nodeNames())
                ? Map.of("cluster", name)
                : Map.of("cluster", name, NodeSelector.NODE, String.join(",", nodes));
        return "redirect:/runs/" + starter.start(check, variables);
    }
}
