package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.app.cli.Console;
import io.quiesce.app.start.Commands;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.springframework.util.FileSystemUtils;

/** Verifies exports with the command and with the script. An export is its files by name, one character for each byte. */
record Auditor(Path desk) {

    record Verdict(int exit, String output) {

        String firstLine() {
            return output.lines().findFirst().orElse("");
        }
    }

    static SortedMap<String, String> unpack(byte[] archive) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return files;
    }

    Path zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(ISO_8859_1));
            }
        }
        return Files.write(desk.resolve("export.zip"), bytes.toByteArray());
    }

    Path folder(Map<String, String> files) throws IOException {
        Path folder = desk.resolve("export");
        FileSystemUtils.deleteRecursively(folder);
        for (var file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue(), ISO_8859_1);
        }
        return folder;
    }

    /** Keeps the export's list of keys as the auditor's own copy, and returns its path. */
    String keepSigners(Map<String, String> files) throws IOException {
        return Files.writeString(desk.resolve("my_signers"), files.get("allowed_signers"))
                .toString();
    }

    Verdict command(Path export, String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Console console = new Console(InputStream.nullInputStream(), out, out, Map.of(), false);
        String[] arguments = Stream.concat(Stream.of("verify", export.toString()), Stream.of(options))
                .toArray(String[]::new);
        return new Verdict(Commands.run(console, arguments), out.toString(UTF_8));
    }

    /** Runs the export's script with nothing on its path but the three programs that it may use. */
    Verdict script(Path folder, String... arguments) throws IOException, InterruptedException {
        Path tools = desk.resolve("tools");
        if (!Files.exists(tools)) {
            Files.createDirectory(tools);
            for (String tool : List.of("ssh-keygen", "sha256sum", "awk")) {
                Files.createSymbolicLink(tools.resolve(tool), program(tool));
            }
        }
        List<String> command = new ArrayList<>(List.of(program("sh").toString(), "verify.sh"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", tools.toString());
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Verdict(process.waitFor(), output);
    }

    private static Path program(String name) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, name).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent() || "true".equals(System.getenv("CI")), name + " is not installed");
        return found.orElseThrow(() -> new AssertionError(name + " is not installed"));
    }
}
