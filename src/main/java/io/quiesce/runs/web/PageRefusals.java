package io.quiesce.runs.web;

import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import io.quiesce.transcript.RefusedAttempts;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.ModelAndView;

/** Tells people why a page is refused. */
@ControllerAdvice(
        assignableTypes = {FrontPage.class, RunSearchPage.class, RunPages.class, InAdvancePages.class, NextRunPage.class
        })
final class PageRefusals {

    private final RefusedAttempts attempts;
    private final boolean lab;

    PageRefusals(RefusedAttempts attempts, @Value("${quiesce.lab:false}") boolean lab) {
        this.attempts = attempts;
        this.lab = lab;
    }

    /** Records a refused POST as an attempt. Refused reads are not recorded. */
    @ExceptionHandler
    ModelAndView refused(RunRefused refused, HttpServletRequest request, Visitor visitor) {
        boolean isAttempt = request.getMethod().equals("POST");
        if (isAttempt) {
            attempts.keep(Optional.empty(), visitor.person(), refused.sentence());
        }
        ModelAndView page = new ModelAndView("run-refused", refused.status());
        page.addObject("sentence", refused.sentence());
        page.addObject(
                "title", isAttempt ? "This was not done" : refused.status().getReasonPhrase());
        page.addObject("back", request.getRequestURI().startsWith("/in-advance") ? "/in-advance" : null);
        page.addObject("lab", lab);
        page.addObject("visitor", visitor);
        return page;
    }
}
