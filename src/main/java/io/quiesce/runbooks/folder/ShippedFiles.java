package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.ScriptFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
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
        // a path that is never a directory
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

    /** Reads every shipped file, including the diagrams and forms that are made from the scripts of a stack. */
    public FileSet readAll() {
        Map<String, String> scripts = readScripts().texts();
        Map<String, FileText> all = new TreeMap<>();
        BiConsumer<String, Map<String, String>> add =
                (folder, texts) -> texts.forEach((name, text) -> all.put(folder + name, FileText.of(text)));
        for (ScriptStack stack : ScriptStack.among(scripts, List.of())) {
            add.accept(ScriptFiles.PLACE, stack.diagrams());
            add.accept("forms/", stack.forms());
        }
        add.accept(
                ScriptFiles.PLACE,
                ProcessFiles.among(readDiagrams().texts(), processes).diagrams());
        add.accept("forms/", readForms().texts());
        add.accept(ScriptFiles.PLACE, scripts);
        return new FileSet(all);
    }

    public RunbookFiles readDiagrams() {
        return RunbookFiles.read(processes, "processes", FileKind.DIAGRAM);
    }

    public RunbookFiles readScripts() {
        return RunbookFiles.scriptsIn(processes);
    }

    public RunbookFiles readForms() {
        return RunbookFiles.read(forms, "forms", FileKind.FORM);
    }
}
