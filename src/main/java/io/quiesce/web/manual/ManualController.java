package io.quiesce.web.manual;

import io.quiesce.core.refusal.RequestRefused;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.servlet.ModelAndView;

/** Serves the manual to everybody who is logged in. */
@Controller
final class ManualController {

    private static final Map<String, String> TYPES_BY_EXTENSION =
            Map.of("png", "image/png", "svg", "image/svg+xml", "bpmn", "application/octet-stream");

    /** The pictures of diagrams have inline styles, which the policy of the pages forbids. */
    private static final String FILE_POLICY = "default-src 'none'; img-src 'self'; style-src 'unsafe-inline'";

    /** Returns null once it has sent a file that is not a page. */
    @GetMapping("/manual/{*path}")
    @Nullable
    ModelAndView show(@PathVariable String path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        String address = path.replaceFirst("^/", "");
        ManualFile file =
                ManualFile.findByAddress(address).orElseThrow(() -> RequestRefused.unknown("manual page", address));
        if (!file.isPage()) {
            send(file, response);
            return null;
        }
        String root = request.getContextPath() + "/manual/";
        return new ModelAndView("manual")
                .addObject("page", ManualPage.of(file, root))
                .addObject("pageUrl", root + file.address())
                .addObject("contents", Contents.read(ManualPage.parse(ManualFile.index(), root)));
    }

    private static void send(ManualFile file, HttpServletResponse response) throws IOException {
        String extension = file.path().substring(file.path().lastIndexOf('.') + 1);
        response.setContentType(TYPES_BY_EXTENSION.getOrDefault(extension, "text/plain;charset=UTF-8"));
        response.setHeader("Content-Security-Policy", FILE_POLICY);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "private, max-age=600");
        try (InputStream content = file.resource().getInputStream()) {
            content.transferTo(response.getOutputStream());
        }
    }
}
