package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"x.bpmn", "Prüfung.bpmn", "50% + 1.form", "日本語.bpmn"})
    void keepTheirCharactersUnchanged(String name) {
        assertThat(FileNames.nameOf(Path.of("/runbooks", name))).isEqualTo(name);
    }

    @Test
    void areTheLastPartOfAPath() {
        assertThat(FileNames.last("processes/Pr\uFFFDfung.bpmn")).isEqualTo("Pr\uFFFDfung.bpmn");
        assertThat(FileNames.last("x.bpmn")).isEqualTo("x.bpmn");
    }

    @ParameterizedTest
    @ValueSource(strings = {".x.bpmn.swp", "x.bpmn~", "#x.bpmn#", "x.bpmn.bak", "x.bpmn.OLD", "x.bpmn.part"})
    void tellTracesOfEditorsAndCopies(String name) {
        assertThat(FileNames.isHiddenOrCopy(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.bpmn", "X.BPMN", "x.xml", "x", "old.bpmn"})
    void takeNoOrdinaryFileForATrace(String name) {
        assertThat(FileNames.isHiddenOrCopy(name)).isFalse();
    }
}
