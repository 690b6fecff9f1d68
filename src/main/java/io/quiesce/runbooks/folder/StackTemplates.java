package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in the diagrams and forms that all {@link ScriptStack}s share. It edits their text, so the result keeps the layout. Pure. */
final class StackTemplates {

    private static final Map<String, String> DIAGRAMS =
            RunbookFiles.inJar("processes/stack", FileKind.DIAGRAM).texts();
    private static final Map<String, String> FORMS =
            RunbookFiles.inJar("forms/stack", FileKind.FORM).texts();

    private static final Pattern SCRIPT = Pattern.compile("scripts/STACK/([a-z-]+)");
    private static final Pattern PLACEHOLDER = Pattern.compile(SCRIPT + "|STACK|TITLE|UNDONE_BY_BOOT");
    private static final Pattern ACTIVITY = Pattern.compile("<bpmn:(?:serviceTask|callActivity) id=\"(\\w+)\"");

    /** The label of the check {@code last}, by which other steps refer to it. */
    private static final String LAST = "\"Nodes that go last\"";

    private StackTemplates() {}

    static Map<String, String> diagrams(ScriptStack stack) {
        return filled(
                DIAGRAMS,
                stack,
                diagram -> withoutAbsentScripts(diagram, stack.scripts().keySet()));
    }

    static Map<String, String> forms(ScriptStack stack) {
        return filled(FORMS, stack, UnaryOperator.identity());
    }

    private static Map<String, String> filled(
            Map<String, String> templates, ScriptStack stack, UnaryOperator<String> fit) {
        Map<String, String> files = new TreeMap<>();
        templates.forEach((file, text) -> {
            boolean isOffered = stack.scripts().containsKey("close") || !file.startsWith("STACK-shutdown");
            if (isOffered && stack.faults().isEmpty()) {
                files.put(named(file, stack), named(fit.apply(text), stack));
            }
        });
        return files;
    }

    private static String named(String text, ScriptStack stack) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "STACK" -> stack.name();
                            case "TITLE" -> stack.title();
                            // without a start script, only a good status shows that the boot has restarted the services
                            case "UNDONE_BY_BOOT" ->
                                stack.scripts().containsKey("start") ? "" : "its services are stopped";
                            default -> stack.scripts().getOrDefault(found.group(1), "");
                        }));
    }

    private static String withoutAbsentScripts(String template, Set<String> scripts) {
        String diagram = template;
        for (MatchResult use : SCRIPT.matcher(template).results().toList()) {
            if (!scripts.contains(use.group(1))) {
                diagram = DiagramEdits.without(
                        diagram,
                        DiagramEdits.lastOf(ACTIVITY, template.substring(0, use.start()))
                                .group(1));
            }
        }
        return scripts.contains("last") ? diagram : diagram.replace(LAST, "\"\"");
    }
}
