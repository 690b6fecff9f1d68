package io.quiesce.access.web;

import io.quiesce.access.TooManyLogins;
import io.quiesce.access.directory.DirectoryRefusal;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.webapp.impl.security.auth.AuthenticationUtil;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Logs a person in to our own pages and, with the same session, to Tasklist and Cockpit. */
@Controller
final class LoginPage {

    private static final String WRONG = "This login was refused: the name or the password is wrong."
            + " After several wrong passwords the answer takes some seconds.";

    private static final Pattern NOT_IN_ADDRESS = Pattern.compile("[^\\w%/?#&=+.~:;,@!$'()*-]+");

    private final ProcessEngine engine;
    private final EngineLogin login;
    private final boolean lab;

    LoginPage(ProcessEngine engine, EngineLogin login, @Value("${quiesce.lab:false}") boolean lab) {
        this.engine = engine;
        this.login = login;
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
        } catch (TooManyLogins | DirectoryRefusal refused) {
            response.setStatus(refused.getStatus().getStatusCode());
            return page(to, String.valueOf(refused.getMessage()), model);
        }
        if (id.isEmpty()) {
            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            return page(to, WRONG, model);
        }
        // start a new session, because an attacker may know the old session's id
        AuthenticationUtil.revalidateSession(request, AuthenticationUtil.createAuthentication(engine, id.get()));
        return "redirect:" + encoded(localPath(to));
    }

    @PostMapping("/logout")
    String logOut(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        if (session != null) {
            session.invalidate();
        }
        return "redirect:/login";
    }

    private String page(String to, String refusal, Model model) {
        model.addAttribute("to", localPath(to));
        model.addAttribute("refusal", refusal);
        model.addAttribute("lab", lab);
        return "login";
    }

    /**
     * Percent-encodes the characters that a URL may not contain; existing escapes stay. Braces are encoded too, because
     * Spring would read them as a variable of the redirect.
     */
    static String encoded(String to) {
        return NOT_IN_ADDRESS.matcher(to).replaceAll(part -> URLEncoder.encode(part.group(), StandardCharsets.UTF_8)
                .replace("+", "%20"));
    }

    /** Returns the target if it is a local path, or else the front page. This prevents an open redirect. */
    static String localPath(String to) {
        boolean plain = to.startsWith("/") && !to.startsWith("//") && to.chars().noneMatch(c -> c < ' ' || c == '\\');
        return plain ? to : "/";
    }
}
