package io.quiesce.web.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;

class ManualPageTest {

    private static ManualPage page(String markdown) {
        ManualFile file = new ManualFile("docs/stacks/new.md", new ByteArrayResource(markdown.getBytes(UTF_8)));
        return ManualPage.of(file, "/quiesce/manual/");
    }

    @ParameterizedTest
    @CsvSource({
        "ceph.md, /quiesce/manual/stacks/ceph",
        "../install.md#ssh, /quiesce/manual/install#ssh",
        "../README.md, /quiesce/manual/",
        "../../README.md#try-it, /quiesce/manual/source/README#try-it",
        "../../inventory/sample.yml, /quiesce/manual/source/inventory/sample.yml",
        "../../processes/ceph-shutdown.bpmn, /quiesce/manual/source/processes/ceph-shutdown.bpmn",
        "'#below', '#below'",
        "https://example.org/a.md, https://example.org/a.md"
    })
    void linksKeepTheContextPath(String written, String url) {
        assertThat(page("[x](" + written + ")").html()).isEqualTo("<p><a href=\"" + url + "\">x</a></p>\n");
    }

    @Test
    void aLinkToAFolderBecomesItsPath() {
        assertThat(page("[the *scripts*](../../processes/scripts/ceph)").html())
                .isEqualTo("<p>the <em>scripts</em> (<code>processes/scripts/ceph</code> in the source tree)</p>\n");
        assertThat(page("[`src/test`](../../src/test)").html()).isEqualTo("<p><code>src/test</code></p>\n");
    }

    @Test
    void headingsHaveTheAnchorsOfGitHub() {
        ManualPage page = page("# Title\n## 2. Use `ssh_config` (or not)?\n## Same\n## Same\n");

        assertThat(page.title()).isEqualTo("Title");
        assertThat(page.sections())
                .extracting(Contents.Entry::url)
                .containsExactly("#2-use-ssh_config-or-not", "#same", "#same-1");
        assertThat(page.html()).contains("<h2 id=\"same-1\">");
    }

    @Test
    void htmlIsTextExceptForCommentsAndLineBreaks() {
        assertThat(page("<!-- generated -->\n\na<br>b <host>").html()).isEqualTo("<p>a<br />\nb &lt;host&gt;</p>\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "absent",
                "pictures",
                "pictures/",
                "../../application.yml",
                "source/application.yml",
                "source/processes/../application.yml"
            })
    void onlyFilesOfTheManualAreFound(String address) {
        assertThat(ManualFile.findByAddress(address)).isEmpty();
    }
}
