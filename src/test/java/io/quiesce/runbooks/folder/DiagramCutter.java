package io.quiesce.runbooks.folder;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Edits the text of a shipped diagram along its main line, and keeps it as the Modeler would save it. */
final class DiagramCutter {

    private static final Pattern FLOW =
            Pattern.compile("<bpmn:sequenceFlow id=\"(\\w+)\"[^>]* sourceRef=\"(\\w+)\" targetRef=\"(\\w+)\"");
    private static final Pattern BOUNDS =
            Pattern.compile("x=\"(\\d+)\" y=\"(\\d+)\"(?: width=\"(\\d+)\" height=\"(\\d+)\")?");

    /** How far a label may stand to the left of its symbol. */
    private static final int MARGIN = 35;

    private String xml;

    DiagramCutter(String xml) {
        this.xml = xml;
    }

    /** Returns the diagram, with each flow named after what it now connects. */
    String xml() {
        String named = xml;
        for (MatchResult flow : FLOW.matcher(xml).results().toList()) {
            String id = "Flow_%s_%s"
                    .formatted(flow.group(2).split("_")[1], flow.group(3).split("_")[1]);
            named = named.replaceAll(flow.group(1) + "(?=\"|<|_di)", id);
        }
        return named;
    }

    String element(String id) {
        return find("id", id);
    }

    void edit(String id, UnaryOperator<String> change) {
        xml = xml.replace(element(id), change.apply(element(id)));
    }

    /** Removes an event with its flows. */
    void drop(String id) {
        FLOW.matcher(xml)
                .results()
                .filter(flow -> flow.group(2).equals(id) || flow.group(3).equals(id))
                .forEach(flow -> remove(flow.group(1)));
        remove(id);
    }

    /** Removes an element that has one way in and one out, and moves the rest to the left by this distance. */
    void bypass(String id, int gap) {
        String in = flow(3, id).group(1);
        MatchResult out = flow(2, id);
        List<MatchResult> lineIn = points(in);
        MatchResult start = lineIn.getFirst();
        MatchResult end = points(out.group(1)).getLast();
        String corner = start.group(2).equals(end.group(2))
                ? ""
                : "x=\"%s\" y=\"%s\" />\n        <di:waypoint ".formatted(start.group(1), end.group(2));
        int left = Integer.parseInt(points(id).getFirst().group(1));
        xml = xml.replace(shape(in), shape(in).replace(lineIn.getLast().group(), corner + end.group()));
        edit(in, flow -> flow.replace('"' + id + '"', '"' + out.group(3) + '"'));
        edit(out.group(3), next -> next.replace(">" + out.group(1) + "<", ">" + in + "<"));
        remove(out.group(1));
        remove(id);
        shift(left, -gap);
    }

    /** Gives an activity's place and flows to another, which has none yet. */
    void replace(String id, String activity) {
        edit(id, _ -> connected(activity, flow(3, id).group(1), flow(2, id).group(1)));
        xml = xml.replaceAll("(?<=\")" + id + "(?=\"|_di)", idOf(activity));
    }

    /** Puts an activity on the main line, and moves the rest to the right. */
    void insertBefore(String id, String activity) {
        String added = idOf(activity);
        String in = flow(3, id).group(1);
        String out = "Flow_From" + added.replace("_", "");
        int left = Integer.parseInt(points(id).getFirst().group(1));
        int x = (left + 5) / 10 * 10;
        int y = Integer.parseInt(points(in).getLast().group(2));
        shift(left - MARGIN, 160);
        String end = points(in).getLast().group();
        xml = xml.replace(
                        shape(in),
                        shape(in).replace(end, "x=\"%d\" y=\"%d\"".formatted(x, y))
                                + """

                      <bpmndi:BPMNEdge id="%1$s_di" bpmnElement="%1$s">
                        <di:waypoint x="%2$d" y="%3$d" />
                        <di:waypoint %4$s />
                      </bpmndi:BPMNEdge>""".formatted(out, x + 100, y, end))
                .replace(shape(id), shape(id) + """

                      <bpmndi:BPMNShape id="%1$s_di" bpmnElement="%1$s">
                        <dc:Bounds x="%2$d" y="%3$d" width="100" height="80" />
                      </bpmndi:BPMNShape>""".formatted(added, x, y - 40));
        String indent = element(in).substring(0, element(in).indexOf('<'));
        edit(
                in,
                flow -> flow.replace('"' + id + '"', '"' + added + '"')
                        + "%s<bpmn:sequenceFlow id=\"%s\" sourceRef=\"%s\" targetRef=\"%s\" />"
                                .formatted(indent, out, added, id));
        edit(id, next -> connected(activity, in, out) + next.replace(">" + in + "<", ">" + out + "<"));
    }

    private static String connected(String activity, String in, String out) {
        return activity.replaceFirst(
                "(\n *)</\\S+>$",
                "$1  <bpmn:incoming>%s</bpmn:incoming>$1  <bpmn:outgoing>%s</bpmn:outgoing>$0".formatted(in, out));
    }

    private static String idOf(String activity) {
        return activity.split("\"", 3)[1];
    }

    /** Moves all that lies to the right of a line, and resizes the sub-processes that it crosses. */
    private void shift(int line, int by) {
        xml = BOUNDS.matcher(xml).replaceAll(bounds -> {
            int x = Integer.parseInt(bounds.group(1));
            int width = bounds.group(3) == null ? 0 : Integer.parseInt(bounds.group(3));
            if (x > line) {
                return bounds.group().replaceFirst("\\d+", String.valueOf(x + by));
            }
            boolean isCrossed = width > 1000 && x + width > line;
            return isCrossed ? bounds.group().replace("width=\"" + width, "width=\"" + (width + by)) : bounds.group();
        });
    }

    private void remove(String id) {
        xml = xml.replace(element(id), "")
                .replace(shape(id), "")
                .replaceAll("\n *<bpmn:(incoming|outgoing)>%s<.*".formatted(id), "");
    }

    /** Returns the flow with this source (group 2) or target (group 3) that has the fewest bends. */
    private MatchResult flow(int end, String id) {
        return FLOW.matcher(xml)
                .results()
                .filter(flow -> flow.group(end).equals(id))
                .min(Comparator.comparing(flow -> points(flow.group(1)).stream()
                        .map(point -> point.group(2))
                        .distinct()
                        .count()))
                .orElseThrow();
    }

    /** Returns the corner of a shape, or the waypoints of a flow. */
    private List<MatchResult> points(String id) {
        return BOUNDS.matcher(shape(id).split("<bpmndi:BPMNLabel>")[0])
                .results()
                .toList();
    }

    private String shape(String id) {
        return find("bpmnElement", id);
    }

    private String find(String attribute, String value) {
        String pattern = "(?s)\\n *<(\\S+) (?:[^>]* )?%s=\"%s\"(?:[^>]*/>|.*?</\\1>)".formatted(attribute, value);
        return Pattern.compile(pattern)
                .matcher(xml)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }
}
