package io.quiesce.access.directory;

import io.quiesce.access.tokens.TokenUse;
import io.quiesce.core.basics.Administrators;
import io.quiesce.core.refusal.RequestRefused;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page on which administrators decide whether two logins are one person. */
@Controller
record AccountsPage(AccountJoins joins) {

    @GetMapping("/accounts")
    String show(Authentication login, Model model) {
        requireAdministrator(login);
        model.addAttribute("pairs", joins.open());
        model.addAttribute("withoutAddress", joins.withoutAddress());
        return "accounts";
    }

    @PostMapping("/accounts/join")
    String join(
            @RequestParam(defaultValue = "") String source,
            @RequestParam(defaultValue = "") String subject,
            Authentication login) {
        requireAdministrator(login);
        joins.join(login.getName(), source, subject);
        return "redirect:/accounts";
    }

    @PostMapping("/accounts/separate")
    String separate(
            @RequestParam(defaultValue = "") String source,
            @RequestParam(defaultValue = "") String subject,
            Authentication login) {
        requireAdministrator(login);
        joins.separate(login.getName(), source, subject);
        return "redirect:/accounts";
    }

    /** Refuses tokens too: by joining accounts, a token's holder could keep access after its revocation. */
    private static void requireAdministrator(Authentication login) {
        if (!Administrators.isAdministrator(AuthorityUtils.authorityListToSet(login.getAuthorities()))) {
            throw RequestRefused.notAllowed("Only administrators may decide whether two logins are one person.");
        }
        if (TokenUse.of(login).isPresent()) {
            throw RequestRefused.notAllowed("A token cannot join or separate accounts. Log in as a person.");
        }
    }
}
