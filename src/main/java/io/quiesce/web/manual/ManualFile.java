package io.quiesce.web.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/**
 * A page or picture of the manual, or a file that it links to.
 *
 * @param path relative to the root of the source tree, such as {@code docs/install.md}
 */
record ManualFile(String path, Resource resource) {

    private static final String DOCS = "docs/";
    private static final String INDEX = DOCS + "README.md";
    private static final String MARKDOWN = ".md";

    /** The prefix of the addresses of files outside {@code docs}. */
    private static final String SOURCE = "source/";

    /** Excludes {@code ..}, so that no path leads to another resource of the jar. */
    private static final Pattern SEGMENT = Pattern.compile("\\w[\\w.-]*");

    static ManualFile index() {
        return findByPath(INDEX).orElseThrow(() -> new IllegalStateException("the jar lacks manual/" + INDEX));
    }

    /** @param address what follows {@code /manual/}; a page is found with and without its extension */
    static Optional<ManualFile> findByAddress(String address) {
        if (address.isEmpty()) {
            return Optional.of(index());
        }
        String path = address.startsWith(SOURCE) ? address.substring(SOURCE.length()) : DOCS + address;
        return findByPath(path + MARKDOWN).or(() -> findByPath(path));
    }

    /** Returns empty for a folder, and for a file that the jar does not have. */
    static Optional<ManualFile> findByPath(String path) {
        if (!Stream.of(path.split("/", -1)).allMatch(SEGMENT.asMatchPredicate())) {
            return Optional.empty();
        }
        // diagrams and scripts are in the jar anyway, and are not copied a second time
        boolean isRunbookFile = path.startsWith("processes/") && !path.endsWith(MARKDOWN);
        Resource resource =
                new ClassPathResource(isRunbookFile ? path : "manual/" + path, ManualFile.class.getClassLoader());
        return resource.isReadable() ? Optional.of(new ManualFile(path, resource)) : Optional.empty();
    }

    boolean isPage() {
        return path.endsWith(MARKDOWN);
    }

    /** What follows {@code /manual/} in the file's URL. */
    String address() {
        if (path.equals(INDEX)) {
            return "";
        }
        String name = isPage() ? path.substring(0, path.length() - MARKDOWN.length()) : path;
        return name.startsWith(DOCS) ? name.substring(DOCS.length()) : SOURCE + name;
    }

    String text() {
        try {
            return resource.getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
