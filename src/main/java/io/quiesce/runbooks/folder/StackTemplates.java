package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import java.util.Map;
import java.util.Objects;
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

    static String diagram(String template) {
        return Objects.requireNonNull(DIAGRAMS.get(template));
    }

    static Map<String, String> forms(ScriptStack stack) {
        return filled(FORMS, stack, UnaryOperator.identity());
    }

    private static Map<String, String> filled(
            Map<String, String> templates, ScriptStack stack, UnaryOperator<String> fit) {
        Map<String, String> files = new TreeMap<>();
        templates.forEach((file, text) -> {
            if (stack.offers(file) && stack.faults().isEmpty()) {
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

    /**
     * Edits the text of the stack templates in the jar, never a user's file. The model API would leave the bytes of the
     * result to the JDK's XML writer, and shipped runbooks are recognised by their digests. Pure.
     */
    private static final class DiagramEdits {

        private static final Pattern WAYPOINT = Pattern.compile("<di:waypoint [^>]*>");

        /** Removes an activity that stands on a straight line, and lengthens the flow that led to it. */
        static String without(String diagram, String activity) {
            String drawn = element(diagram, "id", activity);
            String in = lastOf(Pattern.compile("<bpmn:incoming>(\\w+)"), drawn).group(1);
            String out = lastOf(Pattern.compile("<bpmn:outgoing>(\\w+)"), drawn).group(1);
            String flowOut = element(diagram, "id", out);
            String lineIn = element(diagram, "bpmnElement", in);
            String lineOut = element(diagram, "bpmnElement", out);
            return diagram.replace(drawn, "")
                    .replace(element(diagram, "bpmnElement", activity), "")
                    .replace(flowOut, "")
                    .replace(lineOut, "")
                    .replace(
                            lineIn,
                            lineIn.replace(
                                    lastOf(WAYPOINT, lineIn).group(),
                                    lastOf(WAYPOINT, lineOut).group()))
                    .replace(
                            "targetRef=\"%s\"".formatted(activity),
                            lastOf(Pattern.compile("targetRef=\"\\w+\""), flowOut)
                                    .group())
                    .replace(">" + out + "<", ">" + in + "<");
        }

        /** Returns the lines of the element that has this attribute. */
        private static String element(String diagram, String attribute, String value) {
            String pattern = "(?s)\\n *<(\\S+) (?:[^>]* )?%s=\"%s\"(?:[^>]*/>|.*?</\\1>)".formatted(attribute, value);
            return lastOf(Pattern.compile(pattern), diagram).group();
        }

        static MatchResult lastOf(Pattern pattern, String text) {
            return pattern.matcher(text)
                    .results()
                    .reduce((earlier, later) -> later)
                    .orElseThrow(() -> new IllegalStateException("the diagram lacks " + pattern));
        }
    }
}
