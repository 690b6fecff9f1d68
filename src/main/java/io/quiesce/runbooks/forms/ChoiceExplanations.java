package io.quiesce.runbooks.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A form's text, split into the explanations of choices and the rest. An explanation starts with a sentence that begins
 * with the choice's name in bold. It extends to the next such sentence or the end of the paragraph.
 *
 * @param choices the explanation of each choice by its lower-case name, with expressions not yet evaluated
 * @param rest the text that explains no choice
 */
record ChoiceExplanations(Map<String, String> choices, String rest) {

    private static final String JOINT = "(?:, | and | or |, and |, or )";

    /** @param names the names of the choices, as the form writes them */
    static ChoiceExplanations of(String template, List<String> names) {
        // a template with a block is not split, because the block may be hidden
        if (names.isEmpty() || template.contains("{{#")) {
            return new ChoiceExplanations(Map.of(), template);
        }
        String name = names.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        String bold = "\\*\\*(?:" + name + ")\\*\\*";
        Pattern lead =
                Pattern.compile("(?:^|(?<=[.!?]) +)(" + bold + "(?:" + JOINT + bold + ")*)", Pattern.CASE_INSENSITIVE);
        return split(template, lead, Pattern.compile("\\*\\*(" + name + ")\\*\\*", Pattern.CASE_INSENSITIVE));
    }

    /** @param lead matches the bold names with which an explanation begins */
    private static ChoiceExplanations split(String template, Pattern lead, Pattern boldName) {
        Map<String, String> choices = new TreeMap<>();
        List<String> rest = new ArrayList<>();
        for (String paragraph : template.split("\n{2,}", -1)) {
            Matcher begins = lead.matcher(paragraph);
            int from = 0;
            List<String> about = List.of();
            while (begins.find()) {
                keep(paragraph.substring(from, begins.start()), about, choices, rest);
                about = boldName.matcher(begins.group(1))
                        .results()
                        .map(found -> key(found.group(1)))
                        .toList();
                from = begins.end();
            }
            keep(paragraph.substring(from), about, choices, rest);
        }
        return new ChoiceExplanations(choices, String.join("\n\n", rest));
    }

    private static void keep(String text, List<String> about, Map<String, String> choices, List<String> rest) {
        if (about.isEmpty()) {
            if (!text.isBlank()) {
                rest.add(text);
            }
            return;
        }
        // drop the colon that joined the explanation to the name
        String explanation = text.strip().replaceFirst("^: *", "");
        about.forEach(choice -> choices.merge(choice, explanation, (one, other) -> one + " " + other));
    }

    static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
