package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.seal.Seals;
import io.quiesce.web.auditlog.AuditFiles;
import io.quiesce.web.auditlog.AuditQuery;
import io.quiesce.web.auditlog.AuditRow;
import io.quiesce.web.auditlog.AuditSearch;
import io.quiesce.web.auditlog.AuditSearch.Found;
import io.quiesce.web.auditlog.SealHeadline;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.overview.PageTime;
import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.User;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the entries of the audit log that match a search, and exports them. */
@Controller
record AuditPage(
        AuditSearch search,
        AuditLog log,
        Seals seals,
        StartableRunbooks startable,
        Inventory inventory,
        IdentityService identity,
        Clock clock,
        ZoneId zone) {

    private static final int MAX_SUGGESTED_PEOPLE = 200;

    /** For an invalid query, shows the error and keeps the input in the form. */
    @GetMapping("/audit")
    String page(@RequestParam Map<String, String> parameters, Model model, HttpServletResponse response) {
        try {
            AuditQuery query = AuditQuery.of(parameters, clock.instant(), zone);
            Found found = search.page(query);
            List<Long> numbers = found.entries().stream().map(AuditEntry::no).toList();
            model.addAttribute("query", query);
            model.addAttribute("found", found);
            model.addAttribute("rows", AuditRow.of(found.entries(), seals.unsealedAmong(numbers), zone));
        } catch (RequestRefused refused) {
            response.setStatus(refused.status());
            model.addAttribute("refused", refused.sentence());
            model.addAttribute("query", AuditQuery.unchecked(parameters, zone));
        }
        model.addAttribute("seal", new SealHeadline(seals.state(), new PageTime(clock.instant(), zone)));
        addNames(model);
        return "audit";
    }

    private void addNames(Model model) {
        model.addAttribute(
                "runbooks",
                startable.runbooks().stream()
                        .collect(Collectors.toMap(StartableRunbook::key, StartableRunbook::name, (one, other) -> one)));
        model.addAttribute(
                "clusters",
                inventory.clustersAndSites().stream().map(Cluster::name).toList());
        model.addAttribute(
                "nodes",
                inventory.clusters().stream()
                        .flatMap(cluster -> cluster.nodes().stream())
                        .map(Node::name)
                        .distinct()
                        .toList());
        List<User> users = identity.createUserQuery().orderByUserId().asc().listPage(0, MAX_SUGGESTED_PEOPLE);
        model.addAttribute("people", users.stream().map(User::getId).toList());
    }

    /** Only browsers get a byte order mark, since their users open a spreadsheet. */
    @GetMapping("/audit.csv")
    void csv(
            @RequestParam Map<String, String> parameters,
            @RequestHeader(name = HttpHeaders.ACCEPT, defaultValue = "") String accepted,
            Visitor visitor,
            HttpServletResponse response)
            throws IOException {
        var batches = export(parameters, visitor, "audit.csv", "text/csv", response);
        if (accepted.contains(MediaType.TEXT_HTML_VALUE)) {
            response.getWriter().write(RunSearchPage.BYTE_ORDER_MARK);
        }
        AuditFiles.csv(batches, zone, response.getWriter());
    }

    @GetMapping("/audit.json")
    void json(@RequestParam Map<String, String> parameters, Visitor visitor, HttpServletResponse response)
            throws IOException {
        var batches = export(parameters, visitor, "audit.json", MediaType.APPLICATION_JSON_VALUE, response);
        AuditFiles.json(batches, response.getWriter());
    }

    private Supplier<List<AuditEntry>> export(
            Map<String, String> parameters, Visitor visitor, String file, String type, HttpServletResponse response) {
        AuditQuery query = AuditQuery.of(parameters, clock.instant(), zone);
        Supplier<List<AuditEntry>> batches = search.all(query);
        log.recordAtOnce(AuditEvent.of(AuditKind.LOG_EXPORTED, visitor.person(), "Exported " + file)
                .with("filter", query.address()));
        response.setContentType(type + ";charset=UTF-8");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment().filename(file).build().toString());
        return batches;
    }
}
