package io.quiesce.runbooks.folder;

import io.quiesce.core.command.ScriptNames;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.Limit;
import io.quiesce.runbooks.files.LimitExceededException;
import io.quiesce.runbooks.files.SizeCheck;
import io.quiesce.runbooks.folder.FolderFileContent.Unusable;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Reads the folder {@code scripts} with its subfolders. Skips hidden files, backups and Python's caches. */
final class ScriptFolder {

    /** Also ends a loop of symbolic links. */
    private static final int MAX_DEPTH = 8;

    private final Path parent;
    private final SizeCheck total;
    private final Map<String, FolderFileContent> contents = new TreeMap<>();

    private ScriptFolder(Path parent, SizeCheck total) {
        this.parent = parent;
        this.total = total;
    }

    /**
     * Returns the files by the names that commands use; none if {@code parent} has no such folder.
     *
     * @throws IOException if a folder cannot be read, or the files exceed the total
     */
    static Map<String, FolderFileContent> readAll(Path parent, SizeCheck total) throws IOException {
        ScriptFolder scripts = new ScriptFolder(parent, total);
        Path folder = parent.resolve(ScriptNames.FOLDER);
        try {
            if (Files.isDirectory(folder)) {
                scripts.read(folder, ScriptNames.FOLDER, 1);
            }
        } catch (DirectoryIteratorException broken) {
            throw broken.getCause();
        } catch (LimitExceededException excess) {
            throw new IOException("%s: %s".formatted(excess.file(), excess.getMessage()), excess);
        }
        return scripts.contents;
    }

    private void read(Path folder, String prefix, int depth) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                String name = FileNames.nameOf(entry);
                if (FileNames.isHiddenOrCopy(name) || name.equals("__pycache__")) {
                    continue;
                }
                total.addSize(prefix + name, FileKind.OTHER, 0);
                if (!Files.isDirectory(entry)) {
                    add(entry, prefix + name);
                } else if (depth < MAX_DEPTH) {
                    read(entry, prefix + name + "/", depth + 1);
                }
            }
        }
    }

    private void add(Path file, String name) {
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                contents.put(name, new Unusable(FolderFiles.NO_ORDINARY_FILE, ""));
            } else if (!file.toRealPath().startsWith(parent.toRealPath())) {
                // a plan would show the text of any file that Quiesce can read, such as its SSH key
                contents.put(name, new Unusable("A link leads out of the folder. Put a copy of the file there.", ""));
            } else if (Files.size(file) > Limit.SCRIPT_BYTES.max()) {
                String why = "It exceeds the limit of %s. %s"
                        .formatted(Limit.SCRIPT_BYTES.text(), LimitExceededException.REMEDY);
                contents.put(name, new Unusable(why, ""));
            } else {
                byte[] bytes = Files.readAllBytes(file);
                total.addBytes(name, bytes.length);
                contents.put(name, FolderFiles.content(bytes));
            }
        } catch (IOException unreadable) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                contents.put(name, new Unusable(FolderFiles.UNREADABLE.formatted(unreadable), ""));
            }
        }
    }
}
