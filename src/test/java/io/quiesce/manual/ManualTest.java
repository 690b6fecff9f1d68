package io.quiesce.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Session;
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

    private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\n(.*?)^```");

    @Test
    void noLinkOrAnchorIsBroken() throws IOException {
        List<Page> pages = pages();
        List<String> broken = new ArrayList<>();
        for (Page page : pages) {
            page.brokenLinks().forEach(link -> broken.add(page.file() + ": " + link));
        }

        assertThat(pages).hasSizeGreaterThan(30);
        assertThat(broken).isEmpty();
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
        List<Path> files = files("src/main/java", "src/main/resources/templates", "src/deb", "forms", "inventory");
        // the page that it names is a link in the package
        files.remove(Path.of("src/deb/application.yml"));
        for (Path file : files) {
            NAMED_PAGE
                    .matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .forEach(named::add);
        }

        assertThat(Set.copyOf(named))
                .contains("docs/reference/rules.md")
                .allSatisfy(page -> assertThat(Path.of(page)).exists());
    }

    @Test
    void theLinksOfEarlierReleasesStillLeadToTheirSections() throws IOException {
        Page links = new Page(Path.of("docs/README.md"), """
                [](audit.md#verify-an-export) [](edit-runbooks.md) [](power-failure.md) [](reference/rules.md)
                [](scripts.md#the-scripts-of-a-stack) [](stacks/veritas.md#unreadable-output)
                [](stacks/veritas.md#your-first-run)
                """);

        assertThat(links.brokenLinks()).isEmpty();
    }

    @Test
    void findsMissingFilesAndHeadingsButIgnoresCode(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("b.md"), "# Wait until (phase)\n## Same\n## Same\n```\n# comment\n```\n");
        Path page = Files.writeString(folder.resolve("a.md"), """
                # Top
                [a](#top) [b](b.md#wait-until-phase) [c](b.md#same-1) [d](https://example.org/x) `[e](code.md)`
                [f](gone.md) ![g](gone.png) [h](#bottom) [i](b.md#comment)
                """);

        assertThat(Page.read(page).brokenLinks()).containsExactly("gone.md", "gone.png", "#bottom", "b.md#comment");
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path index = Path.of("docs/README.md");

        assertThat(files("docs"))
                .filteredOn(file -> file.toString().endsWith(".md") && !file.equals(index))
                .isNotEmpty()
                .isSubsetOf(Page.read(index).linkedFiles());
    }

    @Test
    void eachStackHasAValidInventory(@TempDir Path folder) throws IOException {
        for (Path file : files("docs/stacks")) {
            Stream<String> examples =
                    YAML.matcher(Files.readString(file)).results().map(block -> block.group(1));

            assertThat(examples).as("inventories in %s", file).isNotEmpty().allSatisfy(example -> {
                Path inventory = Files.writeString(folder.resolve("inventory.yml"), example);
                Session check = Session.of("check", "--inventory=" + inventory);
                assertThat(check.exitCode()).as(check.out()).isZero();
            });
        }
    }

    @Test
    void aSectionHasItsSubsectionsAndItsCode() {
        Page page = new Page(Path.of("a.md"), "## A\n```sh\n# comment\n```\n### B\nb\n## C\nc\n");

        assertThat(page.section("## A")).isEqualTo("```sh\n# comment\n```\n### B\nb\n");
        assertThat(page.section("### B")).isEqualTo("b\n");
        assertThat(page.section("## C")).isEqualTo("c\n");
    }

    private static List<Page> pages() throws IOException {
        List<Page> pages = new ArrayList<>();
        for (Path file :
                files("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "docs", "processes", "src")) {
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
