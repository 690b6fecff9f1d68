package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.ModelAndView;

/** Tells people why a page is refused. {@link JsonRefusals} comes first, and takes the routes for programs. */
@ControllerAdvice(annotations = Controller.class)
final class PageRefusals {

    private final RefusedAttempts attempts;
    private final PageFrame frame;

    PageRefusals(RefusedAttempts attempts, PageFrame frame) {
        this.attempts = attempts;
        this.frame = frame;
    }

    @ExceptionHandler
    ModelAndView malformed(
            MethodArgumentTypeMismatchException mismatch, HttpServletRequest request, Visitor visitor, Model model) {
        return refused(JsonRefusals.refusalOf(mismatch), request, visitor, model);
    }

    /** Records a refused POST as an attempt. Refused reads are not recorded. */
    @ExceptionHandler
    ModelAndView refused(RequestRefused refused, HttpServletRequest request, Visitor visitor, Model model) {
        boolean isAttempt = request.getMethod().equals("POST");
        if (isAttempt && !refused.attempt().isRecorded()) {
            attempts.save(Optional.empty(), visitor.person(), refused.sentence());
        }
        HttpStatus status = HttpStatus.valueOf(refused.status());
        ModelAndView page = new ModelAndView("run-refused", status);
        page.addObject("sentence", refused.sentence());
        page.addObject("title", isAttempt ? "Request refused" : status.getReasonPhrase());
        page.addObject("back", request.getRequestURI().startsWith("/in-advance") ? "/in-advance" : null);
        frame.fill(model, request);
        return page;
    }
}
