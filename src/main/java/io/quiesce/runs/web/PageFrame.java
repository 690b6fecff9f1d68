package io.quiesce.runs.web;

import io.quiesce.runs.visitor.Visitor;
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
    private final boolean lab;

    PageFrame(ZoneId zone, Clock clock, IdentityService identity, @Value("${quiesce.lab:false}") boolean lab) {
        this.zone = zone;
        this.clock = clock;
        this.identity = identity;
        this.lab = lab;
    }

    @ModelAttribute
    void fill(Model model) {
        // the clock shows this time until the page's script takes over
        model.addAttribute("clock", Instant.now(clock));
        model.addAttribute("zone", zone.getId());
        model.addAttribute("zoneId", zone);
        model.addAttribute("visitor", Visitor.of(identity));
        model.addAttribute("lab", lab);
    }
}
