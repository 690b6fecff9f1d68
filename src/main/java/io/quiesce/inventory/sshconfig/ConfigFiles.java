package io.quiesce.inventory.sshconfig;

import io.quiesce.core.basics.TextFile;
import io.quiesce.core.basics.TextFile.NotTextException;
import io.quiesce.core.basics.Wildcards;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a configuration and the files that it includes. */
final class ConfigFiles {

    /**
     * Settings that apply under the same conditions.
     *
     * @param conditions the Host and Match lines that must all apply: the section's own, and those around its Include
     */
    record ConfigSection(List<ConfigLine> conditions, List<ConfigLine> settings) {}

    private static final Pattern LINE = Pattern.compile("([^\\s=]*)\\s*=?(.*)", Pattern.DOTALL);
    private static final Pattern PRIVATE_KEY = Pattern.compile("(?m)^(-----BEGIN .*PRIVATE KEY|PuTTY-User-Key-File)");
    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_DEPTH = 16;
    private static final int MAX_FILES = 10_000;

    private final Path main;
    private final Path home;
    private final ConfigFaults faults;
    private final List<ConfigSection> sections = new ArrayList<>();
    private int files;

    /** An included file counts each time it is read. */
    private int bytesLeft = MAX_BYTES;

    private ConfigFiles(Path main, Path home, ConfigFaults faults) {
        this.main = main.toAbsolutePath().normalize();
        this.home = home;
        this.faults = faults;
    }

    static List<ConfigSection> parse(Path file, Path home, ConfigFaults faults) {
        ConfigFiles parser = new ConfigFiles(file, home, faults);
        parser.read(file, List.of(), 0);
        return parser.sections;
    }

    private void read(Path file, List<ConfigLine> around, int depth) {
        ConfigSection section = begin(around);
        for (ConfigLine line : lines(file)) {
            switch (line.key()) {
                case "host", "match" ->
                    section = begin(
                            Stream.concat(around.stream(), Stream.of(line)).toList());
                case "include" -> {
                    include(line, section.conditions(), depth + 1);
                    section = begin(section.conditions());
                }
                default -> section.settings().add(line);
            }
        }
    }

    /** A relative path counts from wherever ssh is started, so only its end can be compared. */
    private boolean isMainFile(String path) {
        return path.indexOf('\0') < 0
                && main.endsWith((path.startsWith("~/") ? home.resolve(path.substring(2)) : Path.of(path)).normalize());
    }

    private ConfigSection begin(List<ConfigLine> conditions) {
        ConfigSection section = new ConfigSection(conditions, new ArrayList<>());
        sections.add(section);
        return section;
    }

    private void include(ConfigLine line, List<ConfigLine> around, int depth) {
        for (String pattern : line.arguments()) {
            if (pattern.matches("~[^/].*|.*([%\\[\\x00]|\\$\\{).*")) {
                faults.value(line, "paths with no other special characters than ~/, * and ?");
                return;
            }
            Path path = pattern.startsWith("~/")
                    ? home.resolve(pattern.substring(2))
                    : home.resolve(".ssh").resolve(pattern);
            for (Path file : matches(path.toAbsolutePath(), line)) {
                if (bytesLeft < 0) {
                    return;
                }
                // an Include loop stops all further includes; otherwise it would branch at every level
                files = depth > MAX_DEPTH ? MAX_FILES + 1 : files + 1;
                if (files > MAX_FILES) {
                    faults.value(line, "at most %d levels of Include and %d files".formatted(MAX_DEPTH, MAX_FILES));
                    return;
                }
                read(file, around, depth);
            }
        }
    }

    /** Returns the existing files that a pattern names, sorted. */
    private List<Path> matches(Path pattern, ConfigLine line) {
        List<Path> found = List.of(Path.of("/"));
        for (Path part : pattern) {
            found = found.stream()
                    .flatMap(folder -> children(folder, part.toString(), line).stream())
                    .toList();
        }
        // a file that cannot be accessed may exist, and must be reported
        return found.stream()
                .filter(file -> !Files.notExists(file) && !Files.isDirectory(file))
                .sorted()
                .toList();
    }

    private List<Path> children(Path folder, String pattern, ConfigLine line) {
        if (Files.notExists(folder) || Files.isRegularFile(folder)) {
            return List.of();
        }
        if (!pattern.contains("*") && !pattern.contains("?")) {
            return List.of(folder.resolve(pattern));
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> {
                        String name = String.valueOf(entry.getFileName());
                        return Wildcards.match(pattern, name) && (pattern.startsWith(".") || !name.startsWith("."));
                    })
                    .toList();
        } catch (IOException unreadable) {
            faults.value(line, "a folder that the user who runs Quiesce can read");
            return List.of();
        }
    }

    private List<ConfigLine> lines(Path file) {
        String whole = text(file);
        if (PRIVATE_KEY.matcher(whole).find()) {
            // the faults of its lines would quote the key
            faults.file(file, "an ssh_config, not a private key");
            return List.of();
        }
        List<String> texts = whole.lines().map(String::strip).toList();
        List<ConfigLine> lines = new ArrayList<>();
        for (int number = 1; number <= texts.size(); number++) {
            String text = texts.get(number - 1);
            Matcher parts = LINE.matcher(text);
            if (text.isEmpty() || text.startsWith("#") || !parts.matches()) {
                continue;
            }
            Optional<List<String>> arguments = ConfigLine.split(parts.group(2)).filter(words -> !words.isEmpty());
            if (arguments.isPresent()) {
                lines.add(new ConfigLine(file, number, parts.group(1), arguments.get())
                        .withJumpForProxy(this::isMainFile));
            } else {
                faults.report(file, number, parts.group(1), "a keyword and a value, with all quotes closed");
            }
        }
        return lines;
    }

    private String text(Path file) {
        // opening a pipe would wait for ever
        if (Files.isRegularFile(file)) {
            try (InputStream input = Files.newInputStream(file)) {
                byte[] bytes = input.readNBytes(bytesLeft + 1);
                bytesLeft -= bytes.length;
                if (bytesLeft >= 0) {
                    return TextFile.decode(bytes);
                }
                faults.file(file, "at most %d MiB, together with all included files".formatted(MAX_BYTES >> 20));
                return "";
            } catch (NotTextException e) {
                faults.file(file, "text in UTF-8, but it is " + e.getMessage());
                return "";
            } catch (IOException unreadable) {
                return unreadable(file);
            }
        }
        return unreadable(file);
    }

    private String unreadable(Path file) {
        faults.file(file, "a file that the user who runs Quiesce can read");
        return "";
    }
}
