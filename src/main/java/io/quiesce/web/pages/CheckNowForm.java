package io.quiesce.web.pages;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.view.RedirectView;

/** Receives <i>Check now</i> from the front page or a cluster's page, and leads back there. */
@Controller
record CheckNowForm(Inventory inventory, ClusterStatus status) {

    @PostMapping("/clusters/check")
    RedirectView check(
            @RequestParam(name = "cluster", defaultValue = "") List<String> clusters,
            @RequestParam(defaultValue = "false") boolean detail,
            Visitor visitor) {
        visitor.require(Privilege.CHECK);
        if (clusters.isEmpty()) {
            throw RequestRefused.unexpected("cluster", "", "the name of at least one cluster");
        }
        for (String name : clusters) {
            if (inventory.cluster(name).isEmpty()) {
                throw RequestRefused.unknown("cluster", name);
            }
        }
        clusters.forEach(name -> status.request(name, visitor.person()));
        RedirectView back = new RedirectView(detail ? "/clusters/" + clusters.get(0) : "/", true);
        back.setStatusCode(HttpStatus.SEE_OTHER);
        return back;
    }
}
