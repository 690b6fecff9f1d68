package io.quiesce.runbooks.files;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The kind of a file in a deployment. */
public enum FileKind {
    DIAGRAM,
    FORM,

    /** Any other file, such as a script. */
    OTHER;

    private static final Pattern DIAGRAM_ENDING = Pattern.compile("(?i)\\.(bpmn|bpmn20\\.xml|xml)$");
    private static final Pattern FORM_ENDING = Pattern.compile("(?i)\\.form$");

    /** Decides by the extension, or else by the content. People save diagrams under many extensions. */
    public static FileKind of(String name, String text) {
        FileKind kind = byName(name);
        return kind == OTHER && DiagramText.isBpmn(text) ? DIAGRAM : kind;
    }

    public static FileKind byName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.endsWith("bpmn") || lower.endsWith("bpmn20.xml")) {
            return DIAGRAM;
        }
        return lower.endsWith("form") ? FORM : OTHER;
    }

    /**
     * Returns a file name that the engine recognizes. The engine knows diagrams and forms only by their lower-case
     * extensions.
     *
     * @param taken names that other files have
     */
    public String nameForEngine(String name, Set<String> taken) {
        return switch (this) {
            case DIAGRAM ->
                name.endsWith("bpmn") || name.endsWith("bpmn20.xml")
                        ? name
                        : free(DIAGRAM_ENDING.matcher(name).replaceFirst(""), ".bpmn", taken);
            case FORM ->
                name.endsWith("form") ? name : free(FORM_ENDING.matcher(name).replaceFirst(""), ".form", taken);
            case OTHER -> name;
        };
    }

    private static String free(String stem, String ending, Set<String> taken) {
        String name = stem + ending;
        for (int number = 2; taken.contains(name); number++) {
            name = stem + "-" + number + ending;
        }
        return name;
    }
}
