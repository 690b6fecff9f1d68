package io.quiesce.runbooks.folder;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Edits the text of the stack templates in the jar, never a user's file. The model API would leave the bytes of the
 * result to the JDK's XML writer, and shipped runbooks are recognised by their digests. Pure.
 */
final class DiagramEdits {

    private static final Pattern WAYPOINT = Pattern.compile("<di:waypoint [^>]*>");

    private DiagramEdits() {}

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
                        lastOf(Pattern.compile("targetRef=\"\\w+\""), flowOut).group())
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
