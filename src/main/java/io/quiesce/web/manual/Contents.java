package io.quiesce.web.manual;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;

/** Reads the table of contents from the manual's index page. */
final class Contents extends AbstractVisitor {

    record Entry(String title, String url) {}

    private final Map<String, List<Entry>> parts = new LinkedHashMap<>();
    private String part = "";

    private Contents() {}

    /** Returns the links below each second-level heading, in their order. */
    static Map<String, List<Entry>> read(Node index) {
        Contents contents = new Contents();
        index.accept(contents);
        return contents.parts;
    }

    @Override
    public void visit(Heading heading) {
        if (heading.getLevel() == 2) {
            part = plainText(heading);
        }
    }

    @Override
    public void visit(Link link) {
        if (!part.isEmpty()) {
            parts.computeIfAbsent(part, any -> new ArrayList<>())
                    .add(new Entry(plainText(link), link.getDestination()));
        }
    }

    static String plainText(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        }
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        StringBuilder joined = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            joined.append(plainText(child));
        }
        return joined.toString();
    }
}
