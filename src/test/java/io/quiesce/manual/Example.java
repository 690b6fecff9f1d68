package io.quiesce.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A {@code quiesce} command in a code block of the manual.
 *
 * @param shown the lines below it in a {@code console} block: shortened output, and prompts with what was typed
 */
record Example(String command, List<String> shown) {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w*\n(.*?)^ *```");

    static List<Example> allIn(Page page) {
        List<Example> examples = new ArrayList<>();
        BLOCK.matcher(page.text()).results().forEach(block -> {
            List<String> shown = new ArrayList<>();
            for (String line : block.group(1).lines().map(String::strip).toList()) {
                if (line.startsWith("$ quiesce ")) {
                    shown = new ArrayList<>();
                    examples.add(new Example(line.substring(2), shown));
                } else if (line.startsWith("quiesce ")) {
                    examples.add(new Example(line, List.of()));
                } else {
                    shown.add(line);
                }
            }
        });
        return examples;
    }
}
