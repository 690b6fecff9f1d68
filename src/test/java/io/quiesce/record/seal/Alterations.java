package io.quiesce.record.seal;

import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.seal.chain.SealedFiles;
import io.quiesce.record.seal.chain.Signer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;

/** Alters copies of an export, as somebody would who has a key of their own but none of an engine. */
final class Alterations {

    enum Way {
        CHANGE_EVENT,
        REMOVE_EVENT,
        ADD_EVENT,
        REPEAT_EVENT,
        SWAP_EVENTS,
        MOVE_EVENT_TO_NEXT_SEAL,
        CUT_EVENTS,
        REMOVE_EVENT_FILE,
        CHANGE_RECORD,
        CUT_RECORD,
        REMOVE_RECORD,
        ADD_RECORD,
        SWAP_RECORDS,
        CHANGE_SEAL,
        CHANGE_SIGNATURE,
        REMOVE_SEAL,
        SWAP_SEALS,
        CUT_TAIL,
        ADJUST_HASHES,
        SIGN_WITH_OWN_KEY,
        ADD_FILE
    }

    /** @param finding what the first line of the verdict must match */
    record Altered(Way way, SortedMap<String, String> files, String finding) {}

    private final SortedMap<String, String> original;
    private final SealFolder forger;
    private final Random random;
    private final int seals;
    private SortedMap<String, String> files = new TreeMap<>();

    /** @param original each of its seals but the last has several events */
    Alterations(SortedMap<String, String> original, SealFolder forger, long seed) throws IOException {
        this.original = original;
        this.forger = forger;
        this.random = new Random(seed);
        this.seals = original.subMap("events/", "events0").size();
        forger.createKey();
    }

    Altered next(int turn) throws IOException {
        Way way = Way.values()[turn % Way.values().length];
        files = new TreeMap<>(original);
        return new Altered(way, files, alter(way));
    }

    private String alter(Way way) throws IOException {
        int no = 1 + random.nextInt(seals - 1);
        String events = SealedFiles.events(no);
        List<String> lines = new ArrayList<>(files.get(events).lines().toList());
        int at = random.nextInt(lines.size() - 1);
        String event = "event "
                + Seal.parse(files.get(SealedFiles.seal(no)))
                        .orElseThrow()
                        .events()
                        .get(at)
                        .name();
        List<String> records =
                new ArrayList<>(files.subMap("records/", "records0").keySet());
        Collections.shuffle(records, random);
        String record = records.get(0);
        String ofRun = "record of run " + SealedFiles.runIn(record).orElseThrow();
        int any = 1 + random.nextInt(seals);

        return switch (way) {
            case CHANGE_EVENT -> {
                lines.set(at, withOtherByte(lines.get(at)));
                yield put(events, lines, event + " was changed");
            }
            case REMOVE_EVENT -> {
                lines.remove(at);
                yield put(events, lines, event + " is missing");
            }
            case ADD_EVENT -> {
                lines.add(at, withOtherByte(lines.get(at)));
                yield put(events, lines, "line %d of %s was added".formatted(at + 1, events));
            }
            case REPEAT_EVENT -> {
                lines.add(lines.get(at));
                yield put(events, lines, "line %d of %s was added".formatted(lines.size(), events));
            }
            case SWAP_EVENTS -> {
                Collections.swap(lines, at, at + 1 + random.nextInt(lines.size() - at - 1));
                yield put(events, lines, event + " is out of order");
            }
            case MOVE_EVENT_TO_NEXT_SEAL -> {
                files.merge(SealedFiles.events(no + 1), lines.remove(at) + "\n", String::concat);
                yield put(events, lines, event + " is missing");
            }
            case CUT_EVENTS -> put(events, lines.subList(0, at), event + " is missing");
            case REMOVE_EVENT_FILE -> remove(events, "file " + events + " is missing");
            case CHANGE_RECORD -> put(record, withOtherByte(files.get(record)), ofRun + " was changed");
            case CUT_RECORD ->
                put(
                        record,
                        files.get(record)
                                .substring(0, random.nextInt(files.get(record).length())),
                        ofRun + " was changed");
            case REMOVE_RECORD -> remove(record, ofRun + " is missing");
            case ADD_RECORD -> {
                String run = "forged-" + random.nextInt(1_000_000);
                yield put(SealedFiles.record(run), files.get(record), "record of run " + run + " was added");
            }
            case SWAP_RECORDS -> {
                swap(record, records.get(1));
                String other = SealedFiles.runIn(records.get(1)).orElseThrow();
                yield "(%s|record of run %s) was changed".formatted(ofRun, other);
            }
            case CHANGE_SEAL ->
                put(
                        SealedFiles.seal(any),
                        withOtherByte(files.get(SealedFiles.seal(any))),
                        "seal " + any + " was changed");
            case CHANGE_SIGNATURE -> {
                // the final line feed is no part of the signature
                String signature = files.get(SealedFiles.signature(any)).stripTrailing();
                yield put(
                        SealedFiles.signature(any), withOtherLetter(signature) + "\n", "seal " + any + " was changed");
            }
            case REMOVE_SEAL -> {
                removeSeal(no);
                yield "seal " + no + " is missing";
            }
            case SWAP_SEALS -> {
                int later = no + 1 + random.nextInt(seals - no);
                swap(SealedFiles.seal(no), SealedFiles.seal(later));
                swap(SealedFiles.signature(no), SealedFiles.signature(later));
                swap(events, SealedFiles.events(later));
                yield "seal " + no + " is out of order";
            }
            case CUT_TAIL -> {
                for (int later = no + 1; later <= seals; later++) {
                    removeSeal(later);
                }
                yield "the expected seal is missing";
            }
            case ADJUST_HASHES -> {
                rewrite(no, lines, at);
                yield "seal " + no + " was changed";
            }
            case SIGN_WITH_OWN_KEY -> {
                rewrite(no, lines, at);
                for (int later = no; later <= seals; later++) {
                    files.put(SealedFiles.signature(later), forger.sign(files.get(SealedFiles.seal(later))));
                }
                files.merge(SealedFiles.SIGNERS, Signer.allowed(forger.trusted()), String::concat);
                yield "seal " + no + " .*is signed with an unknown key";
            }
            case ADD_FILE -> {
                String name =
                        List.of("", ".", "seals/", "events/0", "records/.").get(random.nextInt(5))
                                + random.nextInt(1_000_000)
                                + ".jsonl";
                yield put(name, lines, "file " + name + " was added");
            }
        };
    }

    /** Changes an event, and all hashes that depend on it. */
    private void rewrite(int no, List<String> lines, int at) {
        String before = lines.get(at);
        lines.set(at, before.replace("olga", "user" + random.nextInt(1_000_000)));
        put(SealedFiles.events(no), lines, "");
        files.compute(
                SealedFiles.seal(no),
                (name, text) -> text.replace(hash(before + "\n"), hash(lines.get(at) + "\n"))
                        .replace(hash(original.get(SealedFiles.events(no))), hash(files.get(SealedFiles.events(no)))));
        for (int later = no + 1; later <= seals; later++) {
            String previous = SealedFiles.seal(later - 1);
            String text = files.get(SealedFiles.seal(later));
            files.put(SealedFiles.seal(later), text.replace(hash(original.get(previous)), hash(files.get(previous))));
        }
    }

    private static String hash(String bytes) {
        return DigestUtils.sha256Hex(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void removeSeal(int no) {
        Seal.parse(files.remove(SealedFiles.seal(no)))
                .orElseThrow()
                .records()
                .forEach(record -> files.remove(SealedFiles.record(record.name())));
        files.remove(SealedFiles.signature(no));
        files.remove(SealedFiles.events(no));
    }

    private String withOtherByte(String text) {
        StringBuilder changed = new StringBuilder(text);
        int at = random.nextInt(text.length());
        char other = (char) ((text.charAt(at) + 1 + random.nextInt(255)) % 256);
        // a line feed would make two changes of one
        changed.setCharAt(at, other == '\n' ? '\u00ff' : other);
        return changed.toString();
    }

    private String withOtherLetter(String text) {
        StringBuilder changed = new StringBuilder(text);
        int at = random.nextInt(text.length());
        changed.setCharAt(at, text.charAt(at) == 'z' ? 'y' : 'z');
        return changed.toString();
    }

    private void swap(String one, String other) {
        files.put(one, files.put(other, files.get(one)));
    }

    private String put(String name, List<String> lines, String finding) {
        return put(name, lines.isEmpty() ? "" : String.join("\n", lines) + "\n", finding);
    }

    private String put(String name, String content, String finding) {
        files.put(name, content);
        return finding;
    }

    private String remove(String name, String finding) {
        files.remove(name);
        return finding;
    }
}
