package io.quiesce.web.pages;

import io.quiesce.web.control.ReleaseRequests;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.visitor.Visitor;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages on which an approver reads an edited runbook, and releases it. */
@Controller
record ReleasePages(ReleaseRequests releases) {

    @GetMapping("/releases")
    String list(Model model, Visitor visitor) {
        model.addAttribute("releases", releases.list(visitor));
        return "releases";
    }

    @GetMapping("/releases/{digest}")
    String show(@PathVariable String digest, Model model, Visitor visitor) {
        model.addAttribute("release", releases.read(digest, visitor));
        model.addAttribute("fromShipped", releases.compareWithShipped(digest));
        releases.compareWithReplaced(digest).ifPresent(changes -> model.addAttribute("fromReplaced", changes));
        model.addAttribute("longestComment", RunAbort.MAX_REASON);
        return "release";
    }

    @PostMapping("/releases/{digest}")
    String release(@PathVariable String digest, @RequestParam(defaultValue = "") String comment, Visitor visitor) {
        releases.release(digest, comment, visitor);
        return "redirect:/releases/{digest}";
    }
}
