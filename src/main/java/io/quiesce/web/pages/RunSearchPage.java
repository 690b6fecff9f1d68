package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.run.plan.Plans;
import io.quiesce.web.export.RunCsv;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunQuery;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.history.RunSearch.PageOfRuns;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.overview.RunTones;
import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

/** Lists the runs that match a search, as a page or as a table to download. */
@Controller
record RunSearchPage(
        RunSearch search,
        RunList runs,
        RunTones tones,
        StartableRunbooks startable,
        Inventory inventory,
        Plans plans,
        ZoneId zone) {

    private static final int MAX_IN_A_FILE = 100_000;
    private static final int BATCH_SIZE = 500;

    /** Without this mark, a spreadsheet decodes the file with a legacy code page. */
    static final char BYTE_ORDER_MARK = '\uFEFF';

    /** Shows the search results. For an invalid query, shows the error and keeps the input in the form. */
    @GetMapping("/runs")
    String list(
            @RequestParam Map<String, String> parameters, Model model, Visitor visitor, HttpServletResponse response) {
        try {
            RunQuery query = RunQuery.of(parameters, zone);
            PageOfRuns found = search.find(query, visitor);
            model.addAttribute("query", query);
            model.addAttribute("found", found);
            model.addAttribute("tones", tones.byRunId(found.runs()));
        } catch (RequestRefused refused) {
            response.setStatus(refused.status());
            model.addAttribute("refused", refused.sentence());
            model.addAttribute("query", RunQuery.refused(parameters, zone));
        }
        addChoices(model);
        return "runs";
    }

    private void addChoices(Model model) {
        List<StartableRunbook> runbooks = startable.runbooks();
        model.addAttribute("runbooks", runbooks);
        Stream<RunbookEnd> ends = runbooks.stream().flatMap(runbook -> runbook.ends().stream());
        model.addAttribute("ends", ends.map(RunbookEnd::id).toList());
        model.addAttribute(
                "clusters",
                inventory.clustersAndSites().stream().map(Cluster::name).toList());
        model.addAttribute("nodes", nodeNames());
    }

    private List<String> nodeNames() {
        return inventory.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(Node::name)
                .distinct()
                .toList();
    }

    /** Exports the search results. Only browsers get a byte order mark, since their users open a spreadsheet. */
    @GetMapping("/runs.csv")
    void csv(
            @RequestParam Map<String, String> parameters,
            @RequestHeader(name = HttpHeaders.ACCEPT, defaultValue = "") String accepted,
            Visitor visitor,
            HttpServletResponse response)
            throws IOException {
        List<String> ids = search.all(RunQuery.of(parameters, zone), visitor, MAX_IN_A_FILE);
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment().filename("runs.csv").build().toString());
        if (accepted.contains(MediaType.TEXT_HTML_VALUE)) {
            response.getWriter().write(BYTE_ORDER_MARK);
        }
        RunCsv file = new RunCsv(response.getWriter(), zone);
        for (int from = 0; from < ids.size(); from += BATCH_SIZE) {
            List<String> batch = ids.subList(from, Math.min(from + BATCH_SIZE, ids.size()));
            file.add(runs.facts(batch), plans.findApprovers(batch));
        }
    }
}
