package io.quiesce.record.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.seal.Alterations.Altered;
import io.quiesce.record.seal.Auditor.Verdict;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code quiesce verify} and {@code verify.sh} with the real ssh-keygen, on an export of two engines. */
@Tag(Part.PROGRAMS)
class AlteredExportTest {

    private static final long SEED = Long.getLong("seal.seed", 39);
    private static final int WAYS = 1_000;

    @TempDir
    Path desk;

    private Auditor auditor;
    private SortedMap<String, String> export;
    private String signers;
    private String firstHash;
    private String head;

    /** How many of the alterations also go through the script, which starts some thirty programs for each. */
    private static final int THROUGH_SCRIPT = Integer.getInteger("seal.scripted", 2 * Alterations.Way.values().length);

    @BeforeEach
    void sealAndExport() throws IOException {
        var database = TestRows.migratedDatabase();
        SealingEngine east = new SealingEngine(database, desk.resolve("keys"), "east", Clock.systemUTC());
        SealingEngine west = new SealingEngine(database, desk.resolve("keys"), "west / 2", Clock.systemUTC());
        for (int seal = 1; seal <= 4; seal++) {
            SealingEngine engine = seal % 2 == 0 ? west : east;
            for (int event = 0; event < 12; event++) {
                engine.record("Grüße \\n $(touch hacked) `id` * %s\n" + seal + event);
            }
            engine.ended.put("run-a" + seal, "{\"output\": \"a" + seal + " ä".repeat(100) + "\"}");
            engine.ended.put("run-b" + seal, "{\"output\": \"b" + seal + " ö".repeat(100) + "\"}");
            engine.seal();
            firstHash = seal == 1 ? engine.rows.head().stamp().hash() : firstHash;
        }
        east.sealer.sealRemoval(List.of("run-a1", "never-sealed"));
        auditor = new Auditor(desk);
        export = east.export();
        signers = auditor.keepSigners(export);
        head = east.rows.head().stamp().hash();
    }

    @Test
    void anUnalteredExportIsIntactAndSaysWhatWasNotChecked() throws Exception {
        Path folder = auditor.folder(export);

        assertThat(export).doesNotContainKey("records/run-a1.json").containsKey("records/run-b1.json");
        assertThat(List.of(
                        auditor.script(folder, signers, head),
                        auditor.script(folder, signers, firstHash),
                        auditor.command(folder, "--signers", signers, "--head", firstHash),
                        auditor.command(auditor.zip(export), "--signers", signers, "--head", head)))
                .allSatisfy(verdict -> {
                    assertThat(verdict.firstLine()).isEqualTo("INTACT up to seal 5, hash " + head);
                    assertThat(verdict.output()).doesNotContain("Not checked");
                    assertThat(verdict.exit()).isZero();
                });
        assertThat(List.of(auditor.script(folder), auditor.command(folder))).allSatisfy(verdict -> {
            assertThat(verdict.output()).contains("Not checked: whose keys", "Not checked: whether newer seals");
            assertThat(verdict.exit()).isZero();
        });
        assertThat(auditor.command(folder, "--json").output())
                .contains("\"intact\":true", "\"events\":50", "\"records\":7", "\"signersChecked\":false");
    }

    @Test
    void eachOfAThousandAlterationsIsFoundAndNamed() throws Exception {
        Alterations alterations = new Alterations(export, new SealFolder(desk.resolve("forger"), "east"), SEED);
        Set<Integer> seen = new HashSet<>(Set.of(export.hashCode()));

        for (int turn = 0; seen.size() <= WAYS; turn++) {
            Altered altered = alterations.next(turn);
            if (!seen.add(altered.files().hashCode())) {
                continue;
            }
            Verdict ofZip = auditor.command(auditor.zip(altered.files()), "--signers", signers, "--head", head);
            assertFound(ofZip, altered, turn);
            if (seen.size() - 1 <= THROUGH_SCRIPT) {
                Path folder = auditor.folder(altered.files());
                assertFound(auditor.script(folder, signers, head), altered, turn);
                assertThat(auditor.command(folder, "--signers", signers, "--head", head))
                        .isEqualTo(ofZip);
                assertThat(folder.resolve("hacked")).doesNotExist();
            }
        }
    }

    private static void assertFound(Verdict verdict, Altered altered, int turn) {
        assertThat(verdict.firstLine())
                .as("%s, turn %d of seed %d", altered.way(), turn, SEED)
                .matches("(?i)BROKEN: (the )?" + altered.finding() + ".*");
        assertThat(verdict.exit()).isEqualTo(1);
    }

    @Test
    void aSealThatAnEngineSignedForAnotherChainDoesNotFit() throws Exception {
        String other = export.get("seals/2.txt").replace("engine ", "engine x");
        export.put("seals/2.txt", other);
        export.put("seals/2.txt.sig", new SealFolder(desk.resolve("keys"), "east").sign(other));

        assertBothSay(auditor.folder(export), "seal 3 does not follow");
    }

    @Test
    void anExportWithoutSealsIsNotIntact() throws Exception {
        export.keySet().removeIf(name -> name.contains("/"));

        assertBothSay(auditor.folder(export), "seal 1 is missing");
    }

    @Test
    void hostileTextIsNeitherRunNorPrinted() throws Exception {
        SealFolder key = new SealFolder(desk.resolve("keys"), "east");
        for (String run : List.of("../../my_signers", "$(:>hacked)", "*", "\u001b[2J")) {
            Map<String, String> files = new TreeMap<>(export);
            files.merge("seals/5.txt", "record " + head + " " + run + "\n", String::concat);
            files.put("seals/5.txt.sig", key.sign(files.get("seals/5.txt")));
            assertBothSay(auditor.folder(files), "seal 5 was changed");
        }
        export.put("records/\u001b[2J\nINTACT.json", "{}");

        assertBothSay(auditor.folder(export), "was added");
    }

    @Test
    void aLinkIsNotFollowed() throws Exception {
        Path folder = auditor.folder(export);
        Path record = folder.resolve("records/run-b1.json");
        Files.createSymbolicLink(record, Files.move(record, desk.resolve("elsewhere")));

        assertBothSay(folder, "file records/run-b1.json");
    }

    private void assertBothSay(Path folder, String finding) throws Exception {
        assertThat(List.of(auditor.script(folder, signers), auditor.command(folder, "--signers", signers)))
                .allSatisfy(verdict -> {
                    assertThat(verdict.firstLine()).startsWith("BROKEN: ").containsIgnoringCase(finding);
                    assertThat(verdict.output()).doesNotContain("\u001b", "\nINTACT");
                    assertThat(verdict.exit()).isEqualTo(1);
                });
    }

    @Test
    void anArchiveThatIsCutOrHoldsANameTwiceIsNotIntact() throws IOException {
        export.put("records/run-b0.json", export.get("records/run-b1.json"));
        Path zip = auditor.zip(export);
        byte[] bytes = Files.readAllBytes(zip);
        String twice = new String(bytes, StandardCharsets.ISO_8859_1).replace("run-b0.json", "run-b1.json");

        Files.writeString(zip, twice, StandardCharsets.ISO_8859_1);
        assertThat(auditor.command(zip).firstLine()).isEqualTo("BROKEN: File records/run-b1.json was added.");

        Files.write(zip, Arrays.copyOf(bytes, bytes.length / 2));
        assertThat(auditor.command(zip).exit()).isEqualTo(1);
    }

    @Test
    void anArchiveThatUnpacksOtherwiseThanItsIndexSaysIsNotIntact() throws IOException {
        // only the first of the two places that name a file
        Path zip = auditor.zip(export);
        String bytes = Files.readString(zip, StandardCharsets.ISO_8859_1);
        Files.writeString(zip, bytes.replaceFirst("run-b1.json", "run-b2.json"), StandardCharsets.ISO_8859_1);
        assertThat(auditor.command(zip).firstLine()).startsWith("BROKEN: File records/run-b2.json was changed.");

        // no seal covers the script, and unzip would put it in the place of a record
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (var file : export.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                if (file.getKey().equals("verify.sh")) {
                    entry.setExtra("up\30\0\1crc_records/run-b1.json".getBytes(StandardCharsets.ISO_8859_1));
                }
                out.putNextEntry(entry);
                out.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        assertThat(auditor.command(zip).firstLine()).startsWith("BROKEN: File verify.sh was changed.");
    }

    @Test
    void bothNameAnUnfinishedLastLineAlike() throws Exception {
        String events = export.get("events/2.jsonl");
        String last = events.lines().reduce((one, next) -> next).orElseThrow().replaceFirst("\\D*(\\d+).*", "$1");

        export.put("events/2.jsonl", events.substring(0, events.length() - 1));
        assertBothSay(auditor.folder(export), "event " + last + " was changed");

        export.put("events/2.jsonl", events + "{");
        assertBothSay(auditor.folder(export), "line 14 of events/2.jsonl was added");
    }

    @Test
    void wrongArgumentsAreNamed() throws Exception {
        Path zip = auditor.zip(export);
        Path expiring = Files.writeString(
                desk.resolve("expiring"), export.get("allowed_signers").replace("\" ", "\",valid-before=\"2020\" "));

        assertThat(List.of(
                        auditor.command(zip, "--head", "abc"),
                        auditor.command(zip, "--signers", expiring.toString()),
                        auditor.script(auditor.folder(export), signers, head.substring(1)),
                        auditor.command(desk.resolve("absent"))))
                .allMatch(verdict -> verdict.exit() == 2)
                .satisfiesExactly(
                        verdict -> assertThat(verdict.output()).contains("'abc'"),
                        verdict -> assertThat(verdict.output()).contains("expiring", "line 1"),
                        verdict -> assertThat(verdict.output()).contains("64 characters"),
                        verdict -> assertThat(verdict.output()).contains("absent"));
    }
}
