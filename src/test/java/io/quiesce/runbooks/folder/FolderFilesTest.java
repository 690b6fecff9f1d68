package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderFilesTest {

    @TempDir
    Path folder;

    @Test
    void areThoseInTheFolderAndInItsTwoSubfolders() throws IOException {
        write("flat.bpmn", "1");
        write("flat.form", "2");
        write("processes/x.bpmn", "3");
        write("forms/x.form", "4");
        write("forms/x.data.json", "{}");
        write("processes/README.md", "");
        write("processes/old/y.bpmn", "5");
        write("old/z.bpmn", "6");

        assertThat(FolderFiles.readAll(folder).contents())
                .containsOnlyKeys("flat.bpmn", "flat.form", "processes/x.bpmn", "forms/x.form");
    }

    /** macOS leaves "._" files beside copies, and Emacs locks a file with ".#". */
    @Test
    void areNoTracesOfEditorsAndNoFolders() throws IOException {
        write("._x.bpmn", "1");
        write(".#x.form", "2");
        write("x.bpmn~", "3");
        Files.createDirectory(folder.resolve("y.bpmn"));

        assertThat(FolderFiles.readAll(folder).contents()).isEmpty();
    }

    @Test
    void areDiagramsWhateverTheirNamesAre() throws IOException {
        String diagram = Files.readString(Path.of("processes/vxvm-assess-recovery.bpmn"));
        write("Night.BPMN", "1");
        write("night.xml", diagram);
        write("night", diagram);
        write("Start.FORM", "{}");
        write("other.xml", "<other/>");
        write("night.bpmn.bak", diagram);

        assertThat(FolderFiles.readAll(folder).contents())
                .containsOnlyKeys("Night.BPMN", "night.xml", "night", "Start.FORM");
    }

    @Test
    void sayWhenTheyAreTooLarge() throws IOException {
        Files.write(folder.resolve("x.bpmn"), new byte[6 * 1024 * 1024]);

        assertThat(FolderFiles.readAll(folder).contents().get("x.bpmn"))
                .isInstanceOfSatisfying(
                        FolderFileContent.Unusable.class,
                        large -> assertThat(large.why())
                                .startsWith("It exceeds the limit of 5,242,880 bytes in one diagram or form."));
    }

    @Test
    void haveChangedWhenTheirContentHas() throws IOException {
        write("x.bpmn", "before");
        FolderFiles before = FolderFiles.readAll(folder);
        write("x.bpmn", "after");

        assertThat(FolderFiles.readAll(folder).digests()).isNotEqualTo(before.digests());
        write("x.bpmn", "before");
        assertThat(FolderFiles.readAll(folder).digests()).isEqualTo(before.digests());
    }

    @Test
    void areReadAsUtf8AndSayWhenTheyAreNot() throws IOException {
        write("good.bpmn", "<ü/>");
        Files.write(folder.resolve("latin.bpmn"), "<ü/>".getBytes(StandardCharsets.ISO_8859_1));

        FolderFiles files = FolderFiles.readAll(folder);

        assertThat(files.contents().get("good.bpmn"))
                .isInstanceOfSatisfying(
                        FolderFileContent.DecodedText.class,
                        good -> assertThat(good.text()).isEqualTo("<ü/>"));
        assertThat(files.contents().get("latin.bpmn"))
                .isInstanceOfSatisfying(
                        FolderFileContent.Unusable.class,
                        latin -> assertThat(latin.why())
                                .startsWith("It is not UTF-8: line 1 has")
                                .endsWith(" Save it as UTF-8."));
    }

    @Test
    void sayWhenTheyCannotBeRead() throws IOException {
        Path link = folder.resolve("x.bpmn");
        Files.createSymbolicLink(link, link);

        assertThat(FolderFiles.readAll(folder).contents().get("x.bpmn"))
                .isInstanceOfSatisfying(
                        FolderFileContent.Unusable.class,
                        loop -> assertThat(loop.why())
                                .startsWith("It cannot be read: ")
                                .contains(link.toString()));
    }

    @Test
    void needAFolderAndSayWhichSettingHasNone() throws IOException {
        Path missing = folder.resolve("missing");
        Path file = Files.writeString(folder.resolve("file"), "");

        assertThatThrownBy(() -> FolderFiles.require(missing.toString()))
                .isInstanceOf(UnusableFolderException.class)
                .hasMessage("quiesce.runbooks is '%s', expected a folder that can be read, with diagrams (*.bpmn) and"
                                .formatted(missing)
                        + " forms (*.form): it does not exist.");
        assertThatThrownBy(() -> FolderFiles.require(file.toString())).hasMessageEndingWith(": it is a file.");
        assertThat(FolderFiles.require(folder.toString())).isEqualTo(folder);
    }

    private void write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
