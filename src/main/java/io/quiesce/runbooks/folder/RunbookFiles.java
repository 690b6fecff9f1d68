package io.quiesce.runbooks.folder;

import io.quiesce.core.command.ScriptNames;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.SizeCheck;
import io.quiesce.runbooks.folder.FolderFileContent.DecodedText;
import io.quiesce.runbooks.folder.FolderFileContent.Unusable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.function.SingletonSupplier;

/**
 * The diagrams, the forms or the scripts that come with Quiesce. A folder beside the application overrides the files in the jar, so
 * that an editor's change takes effect.
 *
 * @param texts the contents, by file name
 * @param faults the unreadable files; they do not block the deployment of the others
 */
public record RunbookFiles(Map<String, String> texts, List<FolderRefusal> faults) {

    /** Cached, because each deployment needs them, and a search of the class path is slow. */
    private static final SingletonSupplier<Map<String, String>> SCRIPTS_IN_JAR =
            SingletonSupplier.of(RunbookFiles::readScriptsInJar);

    private static final SingletonSupplier<RunbookFiles> DIAGRAMS_IN_JAR =
            SingletonSupplier.of(() -> diagramsInJar(scriptsInJar()));

    public RunbookFiles {
        texts = Map.copyOf(texts);
        faults = List.copyOf(faults);
    }

    /** Reads all files of one kind from the folder, or from the jar's folder {@code name} if it is missing. */
    static RunbookFiles read(Path folder, String name, FileKind kind) {
        try {
            return Files.isDirectory(folder) ? inFolder(folder, kind) : inJar(name, kind);
        } catch (IOException e) {
            throw new UncheckedIOException("the folder " + folder + " cannot be read", e);
        }
    }

    /** Reads the forms in the jar, and adds those generated for its {@link ScriptStack}s. */
    public static RunbookFiles formsInJar() {
        Map<String, String> texts = new TreeMap<>(inJar("forms", FileKind.FORM).texts());
        ScriptStack.among(scriptsInJar(), List.of()).forEach(stack -> texts.putAll(stack.forms()));
        return new RunbookFiles(texts, List.of());
    }

    /** Reads the diagrams in the jar, and adds those generated for its {@link ScriptStack}s. Ignores any folder. */
    public static RunbookFiles diagramsInJar() {
        return DIAGRAMS_IN_JAR.obtain();
    }

    /** Like {@link #diagramsInJar()}, with only the stacks that these scripts have. */
    public static RunbookFiles diagramsInJar(Map<String, String> scripts) {
        Map<String, String> texts =
                new TreeMap<>(inJar("processes", FileKind.DIAGRAM).texts());
        ScriptStack.among(scripts, List.of()).forEach(stack -> texts.putAll(stack.diagrams()));
        return new RunbookFiles(texts, List.of());
    }

    /** Reads the scripts in the jar, by the names that commands use. */
    public static Map<String, String> scriptsInJar() {
        return new TreeMap<>(SCRIPTS_IN_JAR.obtain());
    }

    private static Map<String, String> readScriptsInJar() {
        Map<String, String> texts = new TreeMap<>();
        String folder = "/" + ScriptFiles.PLACE + ScriptNames.FOLDER;
        try {
            for (Resource file :
                    new PathMatchingResourcePatternResolver().getResources("classpath*:" + folder + "**/*")) {
                String address = file.getURL().toString();
                if (file.isReadable() && !address.endsWith(".pyc")) {
                    String name = ScriptNames.FOLDER + address.substring(address.lastIndexOf(folder) + folder.length());
                    texts.put(name, file.getContentAsString(StandardCharsets.UTF_8));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the scripts in the jar cannot be read", e);
        }
        return texts;
    }

    /** Reads the scripts in the jar, overridden by those beside the diagrams in a folder. */
    static RunbookFiles scriptsIn(Path folder) {
        Map<String, String> texts = scriptsInJar();
        List<FolderRefusal> faults = new ArrayList<>();
        try {
            ScriptFolder.readAll(folder, SizeCheck.ofFolder()).forEach((name, content) -> {
                if (content instanceof DecodedText text) {
                    texts.put(name, text.text());
                } else if (content instanceof Unusable unusable) {
                    texts.remove(name);
                    faults.add(FolderRefusal.ofFile(name, folder, unusable.why()));
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("the scripts in " + folder + " cannot be read", e);
        }
        return new RunbookFiles(texts, faults);
    }

    private static RunbookFiles inFolder(Path folder, FileKind kind) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        List<FolderRefusal> faults = new ArrayList<>();
        FolderFiles.directlyIn(folder).contents().forEach((file, content) -> {
            if (content instanceof DecodedText text && FileKind.of(file, text.text()) == kind) {
                texts.put(file, text.text());
            } else if (content instanceof Unusable unusable && FileKind.byName(file) == kind) {
                faults.add(FolderRefusal.ofFile(file, folder, unusable.why()));
            }
        });
        return new RunbookFiles(texts, faults);
    }

    static RunbookFiles inJar(String name, FileKind kind) {
        String ending = kind == FileKind.DIAGRAM ? ".bpmn" : ".form";
        Map<String, String> texts = new TreeMap<>();
        try {
            for (Resource resource :
                    new PathMatchingResourcePatternResolver().getResources("classpath*:/" + name + "/*" + ending)) {
                String file = resource.getFilename();
                if (file != null) {
                    texts.put(file, resource.getContentAsString(StandardCharsets.UTF_8));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the folder " + name + " of the jar cannot be read", e);
        }
        return new RunbookFiles(texts, List.of());
    }
}
