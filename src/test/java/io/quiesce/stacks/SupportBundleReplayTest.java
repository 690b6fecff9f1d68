package io.quiesce.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.SupportBundle;
import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.record.mask.MaskedNames;
import io.quiesce.record.mask.NamePatterns;
import io.quiesce.stacks.openvstorage.health.OpenVStorageNames;
import io.quiesce.stacks.vxvm.steps.VxvmNamesForMask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays every bundle in {@code src/test/resources/support-bundles}. */
class SupportBundleReplayTest {

    private static final Path FOLDER = Path.of("src/test/resources/support-bundles");

    static List<Path> bundles() throws IOException {
        return files(FOLDER, ".json");
    }

    private static List<Path> files(Path folder, String extension) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(extension))
                    .sorted()
                    .toList();
        }
    }

    private static SupportBundle read(Path file) throws IOException {
        return Json.read(file.toString(), Files.readString(file), SupportBundle.class);
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void theParsersReadEveryOutput(Path file) throws IOException {
        SupportBundle bundle = read(file);

        assertThat(bundle.format()).isEqualTo(SupportBundle.FORMAT);
        assertThat(Replay.answered(bundle)).as("outputs to replay").anyMatch(command -> Replay.knows(command.label()));
        assertThat(Replay.refusals(bundle)).isEmpty();
    }

    @Test
    void everyProbeOfTheStacksHasAReplay() throws IOException {
        Pattern read = Pattern.compile(
                "(?:Command\\.readOnly\\((?!label,)\\s*(?:CommandLabel\\.build\\()?\"?|\\.send\\(target, \")([\\w-]+)");
        Pattern ofLogs = Pattern.compile("run\\(target, \"([\\w-]+)");
        List<String> labels = new ArrayList<>();
        for (Path source : files(Path.of("src/main/java/io/quiesce/stacks"), ".java")) {
            NamePatterns.found(source.endsWith("Logs.java") ? ofLogs : read, Files.readString(source))
                    .forEach(labels::add);
        }

        assertThat(labels).contains("member-look", "node-look", "logs").allMatch(Replay::knows);
    }

    @Test
    void anUnknownProbeFails() throws IOException {
        String renamed = Files.readString(FOLDER.resolve("lab-vxvm.json")).replace("member-look", "new-look");

        assertThat(Replay.refusals(Json.read("the sample", renamed, SupportBundle.class)))
                .isNotEmpty()
                .allMatch(line -> line.contains("new-look") && line.endsWith("has no replay"));
    }

    @ParameterizedTest
    @CsvSource({
        "openvstorage, clock, 0",
        "openvstorage, root, 0",
        "openvstorage, up, 0",
        "openvstorage, disks, 2",
        "openvstorage, daemon, 0",
        "openvstorage, nfs, 0",
        "openvstorage, nfs, 2",
        "openvstorage, member, 0",
        "vxvm, protocol, 0",
        "vxvm, engine, 0",
        "vxvm, engine, 1",
        "vxvm, programs, 0",
        "vxvm, primary, 0"
    })
    void aSectionThatAProbeToleratesFailsToo(String stack, String section, int exit) throws IOException {
        String changed = Files.readString(FOLDER.resolve("lab-" + stack + ".json"))
                .replaceFirst("@" + section + " \\d.*?(?=\\\\n@)", "@%s %d\\\\n|time for tea".formatted(section, exit));

        assertThat(Replay.refusals(Json.read("the sample", changed, SupportBundle.class)))
                .singleElement()
                .asString()
                .contains("time for tea");
    }

    /** Replaces each word that the mask would take for a name. What the parser reads may differ only by that word. */
    @ParameterizedTest
    @ValueSource(strings = {"lab-vxvm.json", "lab-openvstorage.json"})
    void aNodeMayBeCalledLikeAnyWordOfAnOutput(String sample) throws IOException {
        Set<String> keywords = new HashSet<>(OpenVStorageNames.WORDS);
        keywords.addAll(new VxvmNamesForMask().words());
        MaskedNames names = new MaskedNames(MaskedNames.Audience.PARSERS, keywords);
        Set<String> missing = new TreeSet<>();
        for (BundledCommand command : Replay.answered(read(FOLDER.resolve(sample)))) {
            if (Replay.knows(command.label())) {
                Stream.of(command.out().toLowerCase(Locale.ROOT).split("[^a-z0-9]+"))
                        .distinct()
                        .filter(word -> word.matches("[a-z]+") && !names.isWord(word) && decides(word, command))
                        .forEach(missing::add);
            }
        }

        assertThat(missing).as("keywords that the stack's StackNames lacks").isEmpty();
    }

    private static boolean decides(String word, BundledCommand command) {
        String renamed = command.out()
                .replaceAll("(?im)^(@.*)|(?<![a-z0-9])(" + word + ")(?![a-z0-9])", "$1$2zqz")
                .replaceAll("(?m)^(@.*)zqz", "$1");
        try {
            return !facts(command, renamed).equals(facts(command, command.out()));
        } catch (UnreadableOutputException unreadable) {
            return true;
        }
    }

    /** Sorted, because sets have no order, and without numbers, because of the clock. */
    private static List<String> facts(BundledCommand command, String out) {
        return Stream.of(String.valueOf(Replay.parse(command, out))
                        .replaceAll("zqz|PT[-\\d.HMS]+|sha256=\\w+|@\\p{XDigit}{5,8}\\b", "")
                        .split("[^A-Za-z]+"))
                .sorted()
                .toList();
    }
}
