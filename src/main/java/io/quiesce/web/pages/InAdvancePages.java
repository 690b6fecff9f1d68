package io.quiesce.web.pages;

import io.quiesce.automation.powerfailure.Approval;
import io.quiesce.automation.powerfailure.ApprovalRequests;
import io.quiesce.automation.powerfailure.Approvals;
import io.quiesce.automation.powerfailure.IfNotReady;
import io.quiesce.automation.powerfailure.PowerFailures;
import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.LastDay;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page on which two people approve a shutdown before the power fails. */
@Controller
record InAdvancePages(
        Approvals approvals,
        ApprovalRequests requests,
        PowerFailures failures,
        ZoneId zone,
        Clock clock,
        SamePerson same,
        ClusterPrivileges privileges) {

    @GetMapping("/in-advance")
    String show(Model model, Visitor visitor) {
        LocalDate today = LocalDate.ofInstant(Instant.now(clock), zone);
        List<Approval> openThenPast = new ArrayList<>(approvals.findOpen());
        openThenPast.addAll(approvals.findPast());
        model.addAttribute("approvals", openThenPast);
        model.addAttribute("failures", failures);
        model.addAttribute("same", same);
        model.addAttribute("moment", Instant.now(clock));
        model.addAttribute("privileges", privileges);
        model.addAttribute(
                "clusters",
                failures.clusters().stream()
                        .filter(cluster -> privileges.isAllowed(visitor, Privilege.ASK_IN_ADVANCE, cluster))
                        .toList());
        model.addAttribute("areTold", requests.canNotifyApprovers());
        model.addAttribute("first", today);
        model.addAttribute("last", today.plusYears(1));
        model.addAttribute("longestReason", RunAbort.MAX_REASON);
        return "in-advance";
    }

    /** @param until the last day on which the approval is valid */
    @PostMapping("/in-advance")
    String ask(
            @RequestParam(name = "cluster", defaultValue = "") List<String> clusters,
            @RequestParam(defaultValue = "false") boolean backend,
            @RequestParam(defaultValue = "ask") String ifNotReady,
            @RequestParam(defaultValue = "") String reason,
            @RequestParam(defaultValue = "") String until,
            Visitor visitor) {
        visitor.require(Privilege.ASK_IN_ADVANCE);
        visitor.requirePerson();
        List<String> known = failures.clusters();
        if (clusters.isEmpty() || !known.containsAll(clusters)) {
            throw RequestRefused.wrong(RunSentences.chooseClusters(known, clusters));
        }
        clusters.forEach(cluster -> privileges.require(visitor, Privilege.ASK_IN_ADVANCE, cluster));
        // PostgreSQL cannot store a zero byte in text
        String why = reason.replace("\0", "").strip();
        if (why.isEmpty() || why.length() > RunAbort.MAX_REASON) {
            throw RequestRefused.wrong(
                    "The reason has %d characters, expected 1 to %d.".formatted(why.length(), RunAbort.MAX_REASON));
        }
        IfNotReady choice = IfNotReady.of(ifNotReady)
                .orElseThrow(() -> RequestRefused.wrong(
                        "ifNotReady is '%s', expected ask or go-on.".formatted(Finding.abridged(ifNotReady))));
        requests.ask(clusters.stream().distinct().toList(), backend, choice, why, endOfDay(until), visitor.person());
        return "redirect:/in-advance";
    }

    private Instant endOfDay(String until) {
        LocalDate today = LocalDate.ofInstant(Instant.now(clock), zone);
        return LastDay.parse(until, today).plusDays(1).atStartOfDay(zone).toInstant();
    }

    @PostMapping("/in-advance/{no}/approve")
    String approve(@PathVariable long no, Visitor visitor) {
        privileges.refusalToAnswer(visitor, find(no).clusters()).ifPresent(why -> {
            throw RequestRefused.notAllowed(why);
        });
        find(no).refusal(visitor.person(), visitor.groups(), Instant.now(clock), same)
                .ifPresent(why -> {
                    throw RequestRefused.notNow(why);
                });
        if (!requests.approve(no, visitor.person())) {
            throw RequestRefused.notNow("Somebody else has just approved or withdrawn this request.");
        }
        return "redirect:/in-advance";
    }

    /** Whoever could ask or approve may withdraw. That is safe: without an approval, the run asks people. */
    @PostMapping("/in-advance/{no}/withdraw")
    String withdraw(@PathVariable long no, Visitor visitor) {
        visitor.require(Privilege.WITHDRAW);
        find(no).clusters().forEach(cluster -> privileges.require(visitor, Privilege.WITHDRAW, cluster));
        if (!requests.withdraw(find(no).no(), visitor.person())) {
            throw RequestRefused.notNow("This request is already withdrawn.");
        }
        return "redirect:/in-advance";
    }

    private Approval find(long no) {
        return approvals.find(no).orElseThrow(() -> RequestRefused.unknown("approval in advance", no));
    }
}
