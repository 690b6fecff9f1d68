package io.quiesce.web.manual;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * A page of the manual as HTML. Its headings have the anchors that GitHub gives them.
 *
 * @param sections the second-level headings
 */
record ManualPage(String title, List<Contents.Entry> sections, String html) {

    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    /** @param root the URL path of the manual, with its final slash */
    static ManualPage of(ManualFile file, String root) {
        Node document = parse(file, root);
        Headings headings = new Headings(file.path());
        document.accept(headings);
        HtmlRenderer renderer = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .escapeHtml(true)
                .attributeProviderFactory(context -> (node, tag, attributes) -> headings.addAnchor(node, attributes))
                .build();
        return new ManualPage(headings.title, List.copyOf(headings.sections), renderer.render(document));
    }

    static Node parse(ManualFile file, String root) {
        Node document = PARSER.parse(file.text());
        document.accept(new RawHtml());
        document.accept(new LinkRewriter(file.path(), root));
        return document;
    }

    private static final class Headings extends AbstractVisitor {

        private final IdGenerator ids = IdGenerator.builder().build();
        private final IdentityHashMap<Node, String> anchors = new IdentityHashMap<>();
        private final List<Contents.Entry> sections = new ArrayList<>();
        private String title;

        Headings(String defaultTitle) {
            title = defaultTitle;
        }

        @Override
        public void visit(Heading heading) {
            String text = Contents.plainText(heading);
            String anchor = ids.generateId(text);
            anchors.put(heading, anchor);
            if (heading.getLevel() == 1) {
                title = text;
            } else if (heading.getLevel() == 2) {
                sections.add(new Contents.Entry(text, "#" + anchor));
            }
        }

        void addAnchor(Node node, Map<String, String> attributes) {
            String anchor = anchors.get(node);
            if (anchor != null) {
                attributes.put("id", anchor);
            }
        }
    }

    /** Drops comments, and keeps line breaks in table cells. The renderer escapes all other HTML. */
    private static final class RawHtml extends AbstractVisitor {

        @Override
        public void visit(HtmlBlock html) {
            if (html.getLiteral().startsWith("<!--")) {
                html.unlink();
            }
        }

        @Override
        public void visit(HtmlInline html) {
            if (html.getLiteral().equals("<br>")) {
                html.insertBefore(new HardLineBreak());
                html.unlink();
            }
        }
    }
}
