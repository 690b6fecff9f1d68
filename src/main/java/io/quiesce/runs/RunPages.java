package io.quiesce.runs;

import io.quiesce.advance.Approvals;
import io.quiesce.advance.PowerFailures;
import io.quiesce.lease.Plans;
import io.quiesce.notices.MissingAddresses;
import io.quiesce.runbooks.NotDeployed;
import io.quiesce.runs.RunSearch.Found;
import io.quiesce.runs.SearchChoices.End;
import io.quiesce.runs.SearchChoices.Runbook;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages on which people look at runs. */
@Controller
final class RunPages {

    private static final int MOST_IN_A_FILE = 100_000;
    private static final int AT_ONCE = 500;

    /** Without this mark, a spreadsheet decodes the file with a legacy code page. */
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final Overview overview;
    private final NotDeployed notDeployed;
    private final RunList runs;
    private final RunReader reader;
    private final Fares fares;
    private final RunSearch search;
    private final SearchChoices choices;
    private final MissingAddresses addresses;
    private final Approvals approvals;
    private final PowerFailures failures;
    private final Plans plans;
    private final IdentityService identity;
    private final ZoneId zone;
    private final boolean lab;

    RunPages(
            Overview overview,
            NotDeployed notDeployed,
            RunList runs,
            RunReader reader,
            Fares fares,
            RunSearch search,
            SearchChoices choices,
            MissingAddresses addresses,
            Approvals approvals,
            PowerFailures failures,
            Plans plans,
            IdentityService identity,
            ZoneId zone,
            @Value("${quiesce.lab:false}") boolean lab) {
        this.overview = overview;
        this.notDeployed = notDeployed;
        this.runs = runs;
        this.reader = reader;
        this.fares = fares;
        this.search = search;
        this.choices = choices;
        this.addresses = addresses;
        this.approvals = approvals;
        this.failures = failures;
        this.plans = plans;
        this.zone = zone;
        this.identity = identity;
        this.lab = lab;
    }

    /**
     * Shows the front page. A user who may not look at runs sees only the files that are not deployed.
     *
     * @param all whether long lists are shown in full
     */
    @GetMapping("/")
    String home(@RequestParam(name = "all", defaultValue = "false") boolean all, Model model) {
        model.addAttribute("notDeployed", notDeployed.now());
        if (Visitor.of(identity).mayLook()) {
            model.addAttribute("now", overview.now(all));
            model.addAttribute("runbooks", choices.runbooks());
            model.addAttribute("toSetUp", addresses.now().sentences());
            model.addAttribute("canFail", !failures.clusters().isEmpty());
            model.addAttribute("failures", failures);
            model.addAttribute("inAdvance", approvals.open());
            model.addAttribute("zoneId", zone);
        }
        return page("home", model);
    }

    /** Shows the search results. For an invalid query, shows the error and keeps the input in the form. */
    @GetMapping("/runs")
    String list(@RequestParam Map<String, String> parameters, Model model, HttpServletResponse response) {
        try {
            RunQuery query = RunQuery.of(parameters, zone);
            Found found = search.find(query);
            model.addAttribute("query", query);
            model.addAttribute("found", found);
            model.addAttribute("fares", fares.of(found.runs()));
        } catch (RunRefused refused) {
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused.sentence());
            model.addAttribute("query", RunQuery.refused(parameters, zone));
        }
        List<Runbook> runbooks = choices.runbooks();
        model.addAttribute("runbooks", runbooks);
        model.addAttribute(
                "ends",
                runbooks.stream()
                        .flatMap(runbook -> runbook.ends().stream())
                        .map(End::id)
                        .toList());
        model.addAttribute("clusters", choices.clusters());
        model.addAttribute("nodes", choices.nodes());
        return page("runs", model);
    }

    /** Exports the search results. Only browsers get a byte order mark, since their users open a spreadsheet. */
    @GetMapping("/runs.csv")
    void csv(
            @RequestParam Map<String, String> parameters,
            @RequestHeader(name = HttpHeaders.ACCEPT, defaultValue = "") String accepted,
            HttpServletResponse response)
            throws IOException {
        List<String> ids = search.all(RunQuery.of(parameters, zone), MOST_IN_A_FILE);
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment().filename("runs.csv").build().toString());
        if (accepted.contains(MediaType.TEXT_HTML_VALUE)) {
            response.getWriter().write(BYTE_ORDER_MARK);
        }
        RunCsv file = new RunCsv(response.getWriter(), zone);
        for (int from = 0; from < ids.size(); from += AT_ONCE) {
            List<String> some = ids.subList(from, Math.min(from + AT_ONCE, ids.size()));
            file.add(runs.facts(some), plans.approvers(some));
        }
    }

    @GetMapping("/runs/{rootId}")
    String run(@PathVariable("rootId") String rootId, Model model) {
        LiveRun live = reader.look(rootId, 0, null).orElseThrow(() -> RunRefused.unknown("run", rootId));
        model.addAttribute("run", live.run());
        model.addAttribute("answer", live.answer());
        model.addAttribute("mayAbort", Visitor.of(identity).mayAbort());
        model.addAttribute("mayGiveBack", Visitor.of(identity).mayGiveBack());
        model.addAttribute("longestReason", RunAbort.LONGEST_REASON);
        return page("run", model);
    }

    private String page(String template, Model model) {
        model.addAttribute("lab", lab);
        model.addAttribute("visitor", Visitor.of(identity));
        return template;
    }
}
