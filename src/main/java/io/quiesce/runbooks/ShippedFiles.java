package io.quiesce.runbooks;

import io.quiesce.runbooks.files.FileKind;
import java.nio.file.Path;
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

    /** Returns the runbooks of a folder, completed with the shipped files that they need. */
    FolderRunbooks completing(FolderFiles folder) {
        return FolderRunbooks.of(folder, readDiagrams().texts(), readForms().texts());
    }

    RunbookFiles readDiagrams() {
        return RunbookFiles.in(processes, "processes", FileKind.DIAGRAM);
    }

    RunbookFiles readForms() {
        return RunbookFiles.in(forms, "forms", FileKind.FORM);
    }
}
