package io.quiesce.runs;

import io.quiesce.transcript.RefusedAttempts;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page of one run, and the page of the attempts that belong to none. */
@Controller
final class RunPages {

    private static final int LATEST_ATTEMPTS = 200;

    private final RunReader reader;
    private final RefusedAttempts attempts;

    RunPages(RunReader reader, RefusedAttempts attempts) {
        this.reader = reader;
        this.attempts = attempts;
    }

    @GetMapping("/runs/{rootId}")
    String run(@PathVariable String rootId, Model model, Visitor visitor) {
        LiveRun live = reader.read(rootId, 0, null).orElseThrow(() -> RunRefused.unknown("run", rootId));
        model.addAttribute("run", live.run());
        model.addAttribute("answer", live.answer());
        model.addAttribute("mayAbort", visitor.has(Privilege.ABORT));
        model.addAttribute("mayGiveBack", visitor.has(Privilege.GIVE_BACK));
        model.addAttribute("longestReason", RunAbort.LONGEST_REASON);
        return "run";
    }

    /** Lists refused attempts outside any run, such as starts and deployments. A run's notes hold the others. */
    @GetMapping("/runs/refused")
    String refusedAttempts(Model model) {
        model.addAttribute("attempts", attempts.latest(LATEST_ATTEMPTS));
        return "refused";
    }
}
