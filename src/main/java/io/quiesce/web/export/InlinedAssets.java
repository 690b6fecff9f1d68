package io.quiesce.web.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.function.SingletonSupplier;

/**
 * The run page's scripts and styles, inlined for a page that needs no server. The content security policy allows
 * exactly these.
 *
 * <p>Our modules only import names from sibling modules and export declarations. Each can therefore be bundled as a
 * function that returns its exports.
 *
 * @param libraries third-party scripts, which load before ours
 * @param script our own code, as one module
 */
record InlinedAssets(List<String> libraries, String script, String style, String policy) {

    private static final String FOLDER = "static/assets/";
    private static final Pattern IMPORT =
            Pattern.compile("^import \\{ ([^}]+) \\} from '\\./([a-z-]+)\\.js';\\R", Pattern.MULTILINE);
    private static final Pattern EXPORT =
            Pattern.compile("^export ((?:async )?(?:function|class|const|let) (\\w+))", Pattern.MULTILINE);
    private static final SingletonSupplier<InlinedAssets> RUN_PAGE = SingletonSupplier.of(InlinedAssets::bundle);

    InlinedAssets {
        libraries = List.copyOf(libraries);
    }

    static InlinedAssets runPage() {
        return RUN_PAGE.obtain();
    }

    private static InlinedAssets bundle() {
        Map<String, String> modules = new LinkedHashMap<>();
        add("run", modules);
        add("print", modules);
        String script = String.join("", modules.values());
        List<String> libraries = List.of(
                asset("vendor/bpmn-js/bpmn-navigated-viewer.production.min.js"),
                asset("vendor/uplot/uPlot.iife.min.js"));
        String style = Stream.of(
                        "vendor/bpmn-js/diagram-js.css",
                        "vendor/bpmn-js/bpmn-js.css",
                        "vendor/uplot/uPlot.min.css",
                        "runs/bar.css",
                        "runs/run.css",
                        "runs/answer.css",
                        "runs/steps.css",
                        "runs/signs.css",
                        "runs/plan.css",
                        "runs/series.css",
                        "runs/print.css")
                .map(InlinedAssets::asset)
                .collect(Collectors.joining("\n"));
        String policy = "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; style-src "
                + policyHash(style) + "; script-src "
                + Stream.concat(libraries.stream(), Stream.of(script))
                        .map(InlinedAssets::policyHash)
                        .collect(Collectors.joining(" "));
        return new InlinedAssets(libraries, script, style, policy);
    }

    /** Adds a module after the modules that it imports. */
    private static void add(String name, Map<String, String> modules) {
        if (modules.containsKey(name)) {
            return;
        }
        String source = asset("runs/" + name + ".js");
        IMPORT.matcher(source).results().forEach(imported -> add(imported.group(2), modules));
        String exported =
                EXPORT.matcher(source).results().map(found -> found.group(2)).collect(Collectors.joining(", "));
        String linked = IMPORT.matcher(source).replaceAll("const { $1 } = module_$2;\n");
        String body = EXPORT.matcher(linked).replaceAll("$1");
        modules.put(name, "const module_%s = (() => {\n%s\nreturn { %s };\n})();\n".formatted(name, body, exported));
    }

    private static String asset(String path) {
        try {
            return new ClassPathResource(FOLDER + path).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("the page's " + path + " cannot be read", e);
        }
    }

    private static String policyHash(String text) {
        byte[] digest = DigestUtils.getSha256Digest().digest(text.getBytes(StandardCharsets.UTF_8));
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }
}
