package io.quiesce.web.pages;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves the navigation bar alone, for pages that we do not render. Without a login, the bar has no links. */
@Controller
final class NavigationBarPage {

    /** @param page the path of the page that embeds the bar */
    @GetMapping("/bar")
    String bar(@RequestParam(defaultValue = "") String page, Model model) {
        model.addAttribute("shownPath", page);
        return "bar :: bar";
    }
}
