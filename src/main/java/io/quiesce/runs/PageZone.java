package io.quiesce.runs;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Tells each page in which zone it shows times. */
@ControllerAdvice(annotations = Controller.class)
final class PageZone {

    private final ZoneId zone;
    private final Clock clock;

    PageZone(ZoneId zone, Clock clock) {
        this.zone = zone;
        this.clock = clock;
    }

    /** The time that the clock in the bar shows until the page's script takes over. */
    @ModelAttribute("clock")
    Instant clock() {
        return Instant.now(clock);
    }

    @ModelAttribute("zone")
    String zone() {
        return zone.getId();
    }
}
