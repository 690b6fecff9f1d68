package io.quiesce.runbooks.folder;

import io.quiesce.core.command.ScriptNames;
import io.quiesce.core.facts.Canonical;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.LimitExceededException;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.SizeCheck;
import io.quiesce.runbooks.folder.FolderFileContent.DecodedText;
import io.quiesce.runbooks.folder.FolderFileContent.Unusable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A snapshot of the diagrams, forms and scripts in a folder.
 *
 * @param contents the files, by their paths within the folder
 */
public record FolderFiles(Path folder, Map<String, FolderFileContent> contents) {

    private static final List<String> PLACES = List.of("", "processes", "forms");

    /** The number of bytes within which the first element of a diagram must begin. */
    private static final int BEGINNING = 8192;

    static final String NO_ORDINARY_FILE = "It is not a regular file. Put a copy of the file there.";
    static final String UNREADABLE = "It cannot be read: %s. Give Quiesce's user read access.";

    public FolderFiles {
        contents = new TreeMap<>(contents);
    }

    /**
     * Returns the absolute path of the folder to watch.
     *
     * @throws UnusableFolderException if the name is not that of a readable folder
     */
    public static Path require(String name) {
        try {
            Path folder = Path.of(name).toAbsolutePath().normalize();
            Files.newDirectoryStream(folder).close();
            return folder;
        } catch (NoSuchFileException missing) {
            throw new UnusableFolderException(name, "it does not exist");
        } catch (NotDirectoryException file) {
            throw new UnusableFolderException(name, "it is a file");
        } catch (InvalidPathException letters) {
            throw new UnusableFolderException(
                    name, "the locale cannot encode its name; start Quiesce with LC_ALL=C.UTF-8");
        } catch (IOException unreadable) {
            throw new UnusableFolderException(name, "it cannot be read, " + unreadable);
        }
    }

    /**
     * Reads the watched folder and its subfolders {@code processes}, {@code forms}, {@code scripts} and {@code processes/scripts}.
     *
     * @throws IOException if one of these folders cannot be read
     */
    public static FolderFiles readAll(Path folder) throws IOException {
        Map<String, FolderFileContent> contents = new TreeMap<>();
        SizeCheck total = SizeCheck.ofFolder();
        for (String name : PLACES) {
            Path place = folder.resolve(name);
            if (name.isEmpty() || Files.isDirectory(place)) {
                String prefix = name.isEmpty() ? "" : name + "/";
                directlyIn(place, total).contents().forEach((file, content) -> contents.put(prefix + file, content));
            }
        }
        for (String prefix : List.of("", ScriptFiles.PLACE)) {
            ScriptFolder.readAll(folder.resolve(prefix), total)
                    .forEach((file, content) -> contents.put(prefix + file, content));
        }
        return new FolderFiles(folder, contents);
    }

    /** Returns the name by which commands call a file; empty if the path is that of a diagram or a form. */
    static Optional<String> scriptName(String path) {
        String name = path.startsWith(ScriptFiles.PLACE) ? path.substring(ScriptFiles.PLACE.length()) : path;
        return name.startsWith(ScriptNames.FOLDER) ? Optional.of(name) : Optional.empty();
    }

    /**
     * Reads a folder without its subfolders.
     *
     * @throws IOException if the folder itself cannot be read
     */
    static FolderFiles directlyIn(Path folder) throws IOException {
        return directlyIn(folder, SizeCheck.ofFolder());
    }

    private static FolderFiles directlyIn(Path folder, SizeCheck total) throws IOException {
        Map<String, FolderFileContent> contents = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path file : entries) {
                String name = FileNames.nameOf(file);
                if (!FileNames.isHiddenOrCopy(name) && !Files.isDirectory(file)) {
                    SizeCheck size = SizeCheck.ofDeployment();
                    read(file, name, size).ifPresent(content -> {
                        if (content instanceof DecodedText) {
                            total.add(size);
                        }
                        contents.put(name, content);
                    });
                }
            }
        } catch (DirectoryIteratorException broken) {
            throw broken.getCause();
        } catch (LimitExceededException excess) {
            throw new IOException("%s: %s".formatted(excess.file(), excess.getMessage()), excess);
        }
        return new FolderFiles(folder, contents);
    }

    /** Returns empty if the file is neither a diagram nor a form, or has been deleted meanwhile. */
    private static Optional<FolderFileContent> read(Path file, String name, SizeCheck size) {
        boolean isNamedSo = FileKind.byName(name) != FileKind.OTHER;
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                // opening a named pipe would block until it has a writer
                return isNamedSo ? unusable(NO_ORDINARY_FILE) : Optional.empty();
            }
            if (!isNamedSo && FileKind.of(name, beginning(file)) == FileKind.OTHER) {
                return Optional.empty();
            }
            size.addSize(name, isNamedSo ? FileKind.byName(name) : FileKind.DIAGRAM, Files.size(file));
            FolderFileContent content = content(Files.readAllBytes(file));
            if (content instanceof DecodedText text) {
                size.addContent(name, text.text());
            }
            return Optional.of(content);
        } catch (LimitExceededException excess) {
            return unusable(excess.getMessage() + " " + LimitExceededException.REMEDY);
        } catch (IOException unreadable) {
            return isNamedSo && Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                    ? unusable(UNREADABLE.formatted(unreadable))
                    : Optional.empty();
        }
    }

    private static String beginning(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return FileText.of(in.readNBytes(BEGINNING)).text();
        }
    }

    private static Optional<FolderFileContent> unusable(String why) {
        return Optional.of(new Unusable(why, ""));
    }

    static FolderFileContent content(byte[] bytes) {
        String digest = new Canonical(new String(bytes, StandardCharsets.ISO_8859_1)).sha256();
        FileText read = FileText.of(bytes);
        return read.fault()
                .<FolderFileContent>map(fault -> new Unusable(fault.problem() + " " + fault.remedy(), digest))
                .orElseGet(() -> new DecodedText(read.text(), digest));
    }

    /** Returns the digest of each file by its path, to detect changes. */
    public Map<String, String> digests() {
        return contents.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().digest()));
    }
}
