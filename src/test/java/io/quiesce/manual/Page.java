package io.quiesce.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Markdown page, with its links and anchors as GitHub renders them. */
public record Page(Path file, String text) {

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    public static Page read(Path file) throws IOException {
        return new Page(file, Files.readString(file));
    }

    /** The text below a heading such as {@code ## Backup}, with its subsections. */
    public String section(String heading) {
        // a comment in a code block looks like a heading
        String outline = CODE_BLOCK
                .matcher(text)
                .replaceAll(block -> " ".repeat(block.group().length()));
        Matcher section = Pattern.compile(
                        "(?ms)^%s\n(.*?)(?=^#{1,%d} |\\z)".formatted(Pattern.quote(heading), heading.indexOf(' ')))
                .matcher(outline);
        if (!section.find()) {
            throw new AssertionError("%s has no heading '%s'".formatted(file, heading));
        }
        return text.substring(section.start(1), section.end(1));
    }

    /** The files of the repository that this page links to or shows. */
    List<Path> linkedFiles() {
        return localLinks().stream().map(this::target).toList();
    }

    /** The links to a file or a heading that does not exist. Links to other sites are not followed. */
    public List<String> brokenLinks() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : localLinks()) {
            Path target = target(link);
            int hash = link.indexOf('#');
            if (!Files.exists(target) || (hash >= 0 && !read(target).anchors().contains(link.substring(hash + 1)))) {
                broken.add(link);
            }
        }
        return broken;
    }

    private List<String> localLinks() {
        return LINK.matcher(CODE_SPAN.matcher(prose()).replaceAll(""))
                .results()
                .map(found -> found.group(1))
                .filter(link -> !link.matches("https?://.*"))
                .toList();
    }

    private Path target(String link) {
        String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    private Set<String> anchors() {
        Set<String> anchors = new LinkedHashSet<>();
        HEADING.matcher(prose()).results().forEach(heading -> {
            String anchor = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String unique = anchor;
            for (int repeat = 1; !anchors.add(unique); repeat++) {
                unique = anchor + "-" + repeat;
            }
        });
        return anchors;
    }

    private String prose() {
        return CODE_BLOCK.matcher(text).replaceAll("");
    }
}
