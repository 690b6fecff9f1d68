package io.quiesce.web.pages;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;
import org.springframework.ui.ExtendedModelMap;
import org.springframework.util.StringUtils;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.ViewResolver;

/** Tells a person why Tasklist, Cockpit or Admin is refused. Camunda sends a bare 403. */
@Component
final class ApplicationRefusals extends OncePerRequestFilter {

    private static final Pattern PAGE = Pattern.compile("/camunda/app/(tasklist|cockpit|admin)/[^/]+/");

    private final ObjectProvider<PageFrame> frame;
    private final ObjectProvider<ViewResolver> views;

    /** The beans are looked up when they are needed, because filters are created before the web server starts. */
    ApplicationRefusals(
            ObjectProvider<PageFrame> frame, @Qualifier("thymeleafViewResolver") ObjectProvider<ViewResolver> views) {
        this.frame = frame;
        this.views = views;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Matcher page = PAGE.matcher(request.getServletPath());
        if (!request.getMethod().equals("GET") || !page.matches()) {
            chain.doFilter(request, response);
            return;
        }
        chain.doFilter(request, new HttpServletResponseWrapper(response) {
            /** Answers at once, because the engine knows the person only inside Camunda's filters. */
            @Override
            public void sendError(int status, String message) throws IOException {
                if (status == SC_FORBIDDEN) {
                    explain(StringUtils.capitalize(page.group(1)), request, response);
                } else {
                    super.sendError(status, message);
                }
            }
        });
    }

    private void explain(String application, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ExtendedModelMap model = new ExtendedModelMap();
        frame.getObject().fill(model, request);
        model.addAttribute("title", "Forbidden");
        model.addAttribute(
                "sentence",
                "None of your groups may use %s. An administrator can tell you which group you need."
                        .formatted(application));
        response.setStatus(HttpServletResponse.SC_FORBIDDEN);
        try {
            Objects.requireNonNull(views.getObject().resolveViewName("run-refused", Locale.ROOT))
                    .render(model, request, response);
        } catch (Exception e) {
            throw new IOException("The refusal of %s could not be shown".formatted(application), e);
        }
    }
}
