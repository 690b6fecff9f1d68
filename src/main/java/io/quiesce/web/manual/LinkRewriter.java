package io.quiesce.web.manual;

import java.net.URI;
import java.util.Optional;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Text;

/** Turns a page's links between files into URLs of the server. */
final class LinkRewriter extends AbstractVisitor {

    private final URI page;
    private final String root;

    /** @param root the URL path of the manual, with its final slash */
    LinkRewriter(String pagePath, String root) {
        this.page = URI.create(pagePath);
        this.root = root;
    }

    @Override
    public void visit(Link link) {
        visitChildren(link);
        String destination = link.getDestination();
        if (destination.startsWith("#") || destination.contains(":")) {
            return;
        }
        URI target = page.resolve(destination);
        findUrl(target).ifPresentOrElse(link::setDestination, () -> replaceWithPath(link, target.getPath()));
    }

    /** A picture links to itself, because a diagram is too wide to read in the column. */
    @Override
    public void visit(Image image) {
        findUrl(page.resolve(image.getDestination())).ifPresent(image::setDestination);
        if (!(image.getParent() instanceof Link)) {
            Link fullSize = new Link(image.getDestination(), "Open at full size");
            image.insertBefore(fullSize);
            fullSize.appendChild(image);
        }
    }

    private Optional<String> findUrl(URI target) {
        String anchor = target.getFragment() == null ? "" : "#" + target.getFragment();
        return ManualFile.findByPath(target.getPath()).map(file -> root + file.address() + anchor);
    }

    /** For folders and source code, which the server cannot show. */
    private static void replaceWithPath(Link link, String path) {
        boolean isNamed = Contents.plainText(link).equals(path);
        while (link.getFirstChild() != null) {
            link.insertBefore(link.getFirstChild());
        }
        if (!isNamed) {
            link.insertBefore(new Text(" ("));
            link.insertBefore(new Code(path));
            link.insertBefore(new Text(" in the source tree)"));
        }
        link.unlink();
    }
}
