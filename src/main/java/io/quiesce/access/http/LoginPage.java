package io.quiesce.access.http;

import io.quiesce.access.directory.LoginEvents;
import io.quiesce.access.directory.NotAdmittedException;
import io.quiesce.access.directory.OidcException;
import io.quiesce.access.directory.OidcLogin;
import io.quiesce.core.refusal.RequestRefused;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.webapp.impl.security.auth.AuthenticationUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;

/** Logs a person in to our own pages and, with the same session, to Tasklist, Cockpit and Admin. */
@Controller
final class LoginPage {

    private static final String WRONG = "This login was refused: the name or the password is wrong. After several"
            + " wrong passwords, each attempt is delayed by a few seconds.";

    private static final String STILL_AT_PROVIDER = "You are logged out of Quiesce, but may still be logged in at the"
            + " provider of single sign-on. Close the browser before somebody else uses it.";

    private static final Pattern NOT_IN_ADDRESS = Pattern.compile("[^\\w%/?#&=+.~:;,@!$'()*-]+");

    /** Limits the length of the redirect target, because it is stored in an unauthenticated session. */
    private static final int MAX_TARGET = 1_000;

    private final ProcessEngine engine;
    private final EngineLogin login;
    private final Optional<OidcLogin> oidc;
    private final LoginEvents events;
    private final boolean lab;

    LoginPage(
            ProcessEngine engine,
            EngineLogin login,
            Optional<OidcLogin> oidc,
            LoginEvents events,
            @Value("${quiesce.lab:false}") boolean lab) {
        this.engine = engine;
        this.login = login;
        this.oidc = oidc;
        this.events = events;
        this.lab = lab;
    }

    @GetMapping("/login")
    String show(@RequestParam(defaultValue = "/") String to, Model model) {
        return page(to, "", model);
    }

    @PostMapping("/login")
    String logIn(
            @RequestParam(defaultValue = "") String user,
            @RequestParam(defaultValue = "") String password,
            @RequestParam(defaultValue = "/") String to,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response) {
        Optional<String> id;
        try {
            id = login.passwordLogin(user, password);
        } catch (RequestRefused refused) {
            response.setStatus(refused.status());
            return page(to, String.valueOf(refused.getMessage()), model);
        }
        if (id.isEmpty()) {
            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            return page(to, WRONG, model);
        }
        openSession(request, id.get());
        return "redirect:" + encoded(localPath(to));
    }

    /** Returns null after a redirect. A view would read braces in the provider's address as variables. */
    @GetMapping(OidcLogin.BEGIN)
    @Nullable
    String goToProvider(
            @RequestParam(defaultValue = "/") String to,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        try {
            response.sendRedirect(configured().begin(request, localPath(to)));
            return null;
        } catch (OidcException failure) {
            response.setStatus(failure.status());
            return page(to, failure.sentence(), model);
        }
    }

    @GetMapping(OidcLogin.CALLBACK)
    String comeBack(Model model, HttpServletRequest request, HttpServletResponse response) {
        String to = configured().target(request);
        try {
            configured().finish(request, user -> openSession(request, user));
            return "redirect:" + encoded(to);
        } catch (OidcException failure) {
            response.setStatus(failure.status());
            return page(to, failure.sentence(), model);
        } catch (NotAdmittedException refused) {
            response.setStatus(HttpServletResponse.SC_FORBIDDEN);
            return page(to, String.valueOf(refused.getMessage()), model);
        }
    }

    /** Ends the session here first, and then at the provider: else the next person at this browser needs no password. */
    @PostMapping("/logout")
    String logOut(Model model, HttpServletRequest request, HttpServletResponse response) {
        HttpSession session = request.getSession(false);
        if (session == null) {
            return "redirect:/login";
        }
        Optional<String> person = WebappSessionFilter.personIn(session, engine.getName());
        Optional<String> idToken = oidc.flatMap(provider -> provider.idTokenIn(session));
        session.invalidate();
        person.ifPresent(events::loggedOut);
        if (idToken.isEmpty()) {
            return "redirect:/login";
        }
        Optional<String> atProvider = configured().logoutAddress(idToken.get());
        if (atProvider.isEmpty()) {
            return page("/", STILL_AT_PROVIDER, model);
        }
        // the content security policy lets no form lead to another origin, not even by a redirect
        response.setHeader("Refresh", "0; url=" + atProvider.get());
        model.addAttribute("logout", atProvider.get());
        return page("/", "", model);
    }

    private OidcLogin configured() {
        return oidc.orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    /** Starts a new session, because an attacker may know the old session's id. */
    private void openSession(HttpServletRequest request, String user) {
        AuthenticationUtil.revalidateSession(request, AuthenticationUtil.createAuthentication(engine, user));
    }

    private String page(String to, String refusal, Model model) {
        model.addAttribute("to", localPath(to));
        model.addAttribute("refusal", refusal);
        model.addAttribute("lab", lab);
        model.addAttribute("provider", oidc.isPresent() ? oidc.get().label() : "");
        return "login";
    }

    /**
     * Percent-encodes the characters that a URL may not contain; existing escapes stay. Braces are encoded too, because
     * Spring would read them as a variable of the redirect.
     */
    static String encoded(String to) {
        return NOT_IN_ADDRESS
                .matcher(to)
                .replaceAll(part ->
                        URLEncoder.encode(part.group(), StandardCharsets.UTF_8).replace("+", "%20"));
    }

    /** Returns the target if it is a local path, or else the front page. This prevents an open redirect. */
    static String localPath(String to) {
        boolean plain = to.length() <= MAX_TARGET
                && to.startsWith("/")
                && !to.startsWith("//")
                && to.chars().noneMatch(c -> c < ' ' || c == '\\');
        return plain ? to : "/";
    }
}
