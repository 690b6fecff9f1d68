package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes the values in a form's texts with backslashes. Tasklist inserts the values first, then renders the text as
 * Markdown and HTML. An unescaped comment could inject a table or an image.
 */
public final class FormEscaping {

    /** Both the type of a text component and the name of the field with its content. */
    private static final String TEXT = "text";

    /** Matches an expression in a text, but not block markers such as {@code {{#if …}}} and {@code {{/if}}}. */
    private static final Pattern INSERT = Pattern.compile("\\{\\{(?!\\s*[#/])(.+?)}}", Pattern.DOTALL);

    /** FEEL that escapes all ASCII punctuation, then replaces line breaks, which could start a list or a table. */
    private static final String PLAIN =
            "replace(replace(string(%s), \"([!-/:-@[-`{-~])\", \"\\\\$1\"), \"\\n\", \"<br>\")";

    private FormEscaping() {}

    /** Returns the form with its values escaped. Text that is not a Camunda form is returned unchanged. */
    public static String escapeValues(String form) {
        Optional<JsonNode> tree =
                Json.parse(form).filter(json -> json.path("components").isArray());
        tree.ifPresent(json -> new Form(json).components().forEach(FormEscaping::escapeText));
        return tree.map(Json::write).orElse(form);
    }

    private static void escapeText(JsonNode component) {
        if (component instanceof ObjectNode text && text.path("type").asText().equals(TEXT)) {
            text.put(TEXT, plain(text.path(TEXT).asText()));
        }
    }

    static String plain(String text) {
        if (text.startsWith("=")) {
            return "=" + PLAIN.formatted(text.substring(1));
        }
        return INSERT.matcher(text)
                .replaceAll(insert -> Matcher.quoteReplacement("{{" + PLAIN.formatted(insert.group(1)) + "}}"));
    }
}
