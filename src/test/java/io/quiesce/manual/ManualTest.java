package io.quiesce.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the manual connected. */
class ManualTest {

    /** Other projects' pages are cited as "docs/x.md of owner/name". */
    private static final Pattern NAMED_PAGE = Pattern.compile("docs/[\\w/-]+\\.md(?! of )");

    @Test
    void noLinkOrAnchorIsBroken() throws IOException {
        assertThat(pages()).hasSizeGreaterThan(30).allSatisfy(page -> assertThat(page.brokenLinks())
                .as("broken links in %s", page.file())
                .isEmpty());
    }

    @Test
    void everyPageAndPictureIsLinked() throws IOException {
        List<Path> linked =
                pages().stream().flatMap(page -> page.linkedFiles().stream()).toList();

        assertThat(files("docs")).isNotEmpty().isSubsetOf(linked);
    }

    @Test
    void everyPageThatTheProductNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        List<Path> files = files("src/main/java", "src/deb", "forms");
        // the page that it names is a link in the package
        files.remove(Path.of("src/deb/application.yml"));
        for (Path file : files) {
            NAMED_PAGE
                    .matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .forEach(named::add);
        }

        assertThat(Set.copyOf(named)).contains("docs/reference/rules.md").allSatisfy(page -> assertThat(Path.of(page))
                .exists());
    }

    @Test
    void findsMissingFilesAndHeadingsButIgnoresCode(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("b.md"), "# Wait until (phase)\n## Same\n## Same\n```\n# comment\n```\n");
        Path page = Files.writeString(
                folder.resolve("a.md"),
                """
                # Top
                [a](#top) [b](b.md#wait-until-phase) [c](b.md#same-1) [d](https://example.org/x) `[e](code.md)`
                [f](gone.md) ![g](gone.png) [h](#bottom) [i](b.md#comment)
                """);

        assertThat(Page.read(page).brokenLinks()).containsExactly("gone.md", "gone.png", "#bottom", "b.md#comment");
    }

    private static List<Page> pages() throws IOException {
        List<Page> pages = new ArrayList<>();
        for (Path file : files("README.md", "CHANGELOG.md", "docs", "processes/README.md")) {
            if (file.toString().endsWith(".md")) {
                pages.add(Page.read(file));
            }
        }
        return pages;
    }

    private static List<Path> files(String... roots) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String root : roots) {
            try (Stream<Path> tree = Files.walk(Path.of(root))) {
                tree.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        return files;
    }
}
