package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Reads the diagrams, forms and scripts that come with Quiesce, or the folders that replace them. The folders are read at each call. */
@Component
public final class ShippedFiles {

    private final Path processes;
    private final Path forms;

    /** Takes texts, because Spring would take a Path for a web resource, which cannot begin with {@code ..}. */
    @Autowired
    ShippedFiles(
            @Value("${quiesce.processes:processes}") String processes, @Value("${quiesce.forms:forms}") String forms) {
        this(Path.of(processes), Path.of(forms));
    }

    public ShippedFiles(Path processes, Path forms) {
        this.processes = processes;
        this.forms = forms;
    }

    /** Reads only the jar, whatever lies in the working directory. */
    public static ShippedFiles inJar() {
        // nothing can lie below a device
        Path none = Path.of("/dev/null");
        return new ShippedFiles(none, none);
    }

    public Path folder() {
        return processes;
    }

    /** Returns the runbooks of a folder, completed with the shipped files that they need. */
    public FolderRunbooks completing(FolderFiles folder) {
        return FolderRunbooks.of(
                folder,
                readDiagrams().texts(),
                readForms().texts(),
                readScripts().texts());
    }

    public RunbookFiles readDiagrams() {
        return RunbookFiles.in(processes, "processes", FileKind.DIAGRAM);
    }

    public RunbookFiles readScripts() {
        return RunbookFiles.scriptsIn(processes);
    }

    public RunbookFiles readForms() {
        return RunbookFiles.in(forms, "forms", FileKind.FORM);
    }
}
