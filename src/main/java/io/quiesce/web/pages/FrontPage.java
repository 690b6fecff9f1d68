package io.quiesce.web.pages;

import io.quiesce.automation.notifications.MissingAddresses;
import io.quiesce.automation.powerfailure.Approvals;
import io.quiesce.automation.powerfailure.Outlooks;
import io.quiesce.automation.powerfailure.PowerFailures;
import io.quiesce.automation.status.MaintenanceWindows;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.run.lock.Holds;
import io.quiesce.runbooks.deploy.FolderRefusals;
import io.quiesce.runbooks.release.EditedRunbooks;
import io.quiesce.runbooks.release.StoredRunbooks;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.ReportObstacles;
import io.quiesce.web.overview.Overview;
import io.quiesce.web.visitor.Visitor;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page that people see first: clusters, open questions and stuck steps. */
@Controller
record FrontPage(
        Overview overview,
        FolderRefusals folderRefusals,
        RefusedAttempts refused,
        MissingAddresses addresses,
        Approvals approvals,
        PowerFailures failures,
        EditedRunbooks edited,
        ClusterPrivileges privileges,
        Holds holds,
        Outlooks outlooks,
        StoredRunbooks stored,
        ReportObstacles obstacles,
        MaintenanceWindows windows) {

    /**
     * Shows the front page. A user who may not view runs sees only what is not deployed or released.
     *
     * @param all whether long lists are shown in full
     */
    @GetMapping("/")
    String home(@RequestParam(defaultValue = "false") boolean all, Model model, Visitor visitor) {
        model.addAttribute("notDeployed", folderRefusals.current());
        model.addAttribute("faulty", stored.findInUse());
        model.addAttribute("unreleased", edited.waiting());
        if (visitor.mayView()) {
            model.addAttribute("now", overview.frontPage(all));
            model.addAttribute("privileges", privileges);
            model.addAttribute("holds", holds.findAll());
            model.addAttribute("windows", windows.findNext());
            model.addAttribute("refusedTimers", refused.findRecentTimerStarts());
            model.addAttribute("toSetUp", addresses.sentences());
            model.addAttribute("canFail", !failures.clusters().isEmpty());
            model.addAttribute("failures", failures);
            model.addAttribute("outlooks", outlooks);
            model.addAttribute("obstacles", obstacles);
            model.addAttribute("inAdvance", approvals.findOpen());
        }
        return "home";
    }

    /** @param all whether a long list is shown in full */
    @GetMapping("/questions")
    String questions(@RequestParam(defaultValue = "false") boolean all, Model model) {
        Overview.OpenQuestions open = overview.questions(all);
        model.addAttribute("waiting", open.waiting());
        model.addAttribute("time", open.time());
        model.addAttribute("privileges", privileges);
        return "questions";
    }
}
