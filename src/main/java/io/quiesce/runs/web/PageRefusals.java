package io.quiesce.runs.web;

import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import io.quiesce.transcript.RefusedAttempts;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.ModelAndView;

/** Tells people why a page is refused. */
@ControllerAdvice(
        assignableTypes = {
            FrontPage.class,
            CheckNowForm.class,
            RunSearchPage.class,
            AuditPage.class,
            RunPages.class,
            HoldPages.class,
            InAdvancePages.class,
            ReleasePages.class,
            NextRunPage.class,
            StartPage.class
        })
final class PageRefusals {

    private final RefusedAttempts attempts;
    private final PageFrame frame;

    PageRefusals(RefusedAttempts attempts, PageFrame frame) {
        this.attempts = attempts;
        this.frame = frame;
    }

    /** Records a refused POST as an attempt. Refused reads are not recorded. */
    @ExceptionHandler
    ModelAndView refused(RunRefused refused, HttpServletRequest request, Visitor visitor, Model model) {
        boolean isAttempt = request.getMethod().equals("POST");
        if (isAttempt && !refused.isRecorded()) {
            attempts.keep(Optional.empty(), visitor.person(), refused.sentence());
        }
        ModelAndView page = new ModelAndView("run-refused", refused.status());
        page.addObject("sentence", refused.sentence());
        page.addObject(
                "title", isAttempt ? "This was not done" : refused.status().getReasonPhrase());
        page.addObject("back", request.getRequestURI().startsWith("/in-advance") ? "/in-advance" : null);
        frame.fill(model, request);
        return page;
    }
}
