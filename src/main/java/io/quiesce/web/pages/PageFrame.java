package io.quiesce.web.pages;

import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Gives each page the values of its top bar, and the zone in which it shows times. */
@ControllerAdvice(annotations = Controller.class)
final class PageFrame {

    private final ZoneId zone;
    private final Clock clock;
    private final IdentityService identity;
    private final NavigationBars bars;
    private final boolean lab;
    private final boolean hasSingleSignOn;

    PageFrame(
            ZoneId zone,
            Clock clock,
            IdentityService identity,
            NavigationBars bars,
            @Value("${quiesce.lab:false}") boolean lab,
            @Value("${quiesce.ldap.url:}${quiesce.oidc.issuer:}") String sources) {
        this.zone = zone;
        this.clock = clock;
        this.identity = identity;
        this.bars = bars;
        this.lab = lab;
        this.hasSingleSignOn = !sources.isEmpty();
    }

    @ModelAttribute
    void fill(Model model, HttpServletRequest request) {
        // the template makes the bar, so that a request for JSON pays no query for it
        model.addAttribute("bars", bars);
        model.addAttribute("shownPath", request.getServletPath());
        // the clock shows this time until the page's script takes over
        model.addAttribute("clock", Instant.now(clock));
        model.addAttribute("zone", zone.getId());
        model.addAttribute("zoneId", zone);
        model.addAttribute("visitor", Visitor.of(identity));
        model.addAttribute("lab", lab);
        model.addAttribute("hasSingleSignOn", hasSingleSignOn);
    }
}
