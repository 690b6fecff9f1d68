package io.quiesce.web.bar;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves the bar alone, for the pages that are not our templates. It needs no login, and then has no links. */
@Controller
final class BarPage {

    /** @param page the path of the page that asks */
    @GetMapping("/bar")
    String bar(@RequestParam(defaultValue = "") String page, Model model) {
        model.addAttribute("shownPath", page);
        return "bar :: bar";
    }
}
