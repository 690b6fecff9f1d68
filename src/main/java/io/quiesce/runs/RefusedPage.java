package io.quiesce.runs;

import io.quiesce.transcript.RefusedAttempts;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Lists refused attempts outside any run, such as starts and deployments. A run's notes hold the others. */
@Controller
final class RefusedPage {

    private static final int LATEST = 200;

    private final RefusedAttempts attempts;
    private final IdentityService identity;
    private final boolean lab;

    RefusedPage(RefusedAttempts attempts, IdentityService identity, @Value("${quiesce.lab:false}") boolean lab) {
        this.attempts = attempts;
        this.identity = identity;
        this.lab = lab;
    }

    @GetMapping("/runs/refused")
    String show(Model model) {
        model.addAttribute("attempts", attempts.latest(LATEST));
        model.addAttribute("lab", lab);
        model.addAttribute("visitor", Visitor.of(identity));
        return "refused";
    }
}
