package io.quiesce.runbooks;

import io.quiesce.runbooks.files.FileKind;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Reads the diagrams and forms that come with Quiesce, or the folders that replace them. Caches nothing. */
@Component
final class ShippedFiles {

    private final Path processes;
    private final Path forms;

    ShippedFiles(@Value("${quiesce.processes:processes}") Path processes, @Value("${quiesce.forms:forms}") Path forms) {
        this.processes = processes;
        this.forms = forms;
    }

    Path folder() {
        return processes;
    }

    /** Returns the XML of each diagram, by file name. */
    Map<String, String> diagrams() {
        return readDiagrams().texts();
    }

    /** Returns the JSON of each form, by file name. */
    Map<String, String> forms() {
        return readForms().texts();
    }

    RunbookFiles readDiagrams() {
        return RunbookFiles.in(processes, "processes", FileKind.DIAGRAM);
    }

    RunbookFiles readForms() {
        return RunbookFiles.in(forms, "forms", FileKind.FORM);
    }
}
