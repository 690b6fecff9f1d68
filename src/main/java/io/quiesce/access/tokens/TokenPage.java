package io.quiesce.access.tokens;

import io.quiesce.core.api.IssuedToken;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.refusal.RequestRefused;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** The page on which a person manages tokens. */
@Controller
record TokenPage(Tokens tokens) {

    private static final int USUAL_DAYS = 90;

    @GetMapping("/tokens")
    ModelAndView show(Authentication login) {
        return page(Caller.of(login), emptyForm());
    }

    /** Answers with the page and not with a redirect, so that the secret is in no address and in no session. */
    @PostMapping("/tokens")
    ModelAndView issue(
            @RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "") String until,
            @RequestParam(defaultValue = "") String owner,
            Authentication login) {
        Caller caller = Caller.of(login);
        TokenRequest request = new TokenRequest(name, until, owner);
        try {
            IssuedToken issued = tokens.issue(caller, request);
            return page(caller, emptyForm()).addObject("issued", issued);
        } catch (RequestRefused refused) {
            return refusal(page(caller, request), refused);
        }
    }

    @PostMapping("/tokens/{id}/revoke")
    ModelAndView revoke(@PathVariable String id, Authentication login) {
        Caller caller = Caller.of(login);
        try {
            tokens.revoke(caller, id);
            return new ModelAndView("redirect:/tokens");
        } catch (RequestRefused refused) {
            return refusal(page(caller, emptyForm()), refused);
        }
    }

    private TokenRequest emptyForm() {
        return new TokenRequest("", tokens.today().plusDays(USUAL_DAYS).toString(), "");
    }

    private ModelAndView page(Caller caller, TokenRequest form) {
        return new ModelAndView("tokens")
                .addObject("tokens", tokens.list(caller))
                .addObject("accounts", tokens.serviceAccounts(caller))
                .addObject("administrator", caller.isAdministrator())
                .addObject("form", form)
                .addObject("first", tokens.today())
                .addObject("last", tokens.latestDay())
                .addObject("longestName", Tokens.MAX_NAME);
    }

    private static ModelAndView refusal(ModelAndView page, RequestRefused refused) {
        page.setStatus(HttpStatusCode.valueOf(refused.status()));
        return page.addObject("refusal", refused.sentence());
    }
}
