package io.quiesce.record.seal.chain;

import static io.quiesce.record.seal.chain.SealFault.Kind.ADDED;
import static io.quiesce.record.seal.chain.SealFault.Kind.CHANGED;
import static io.quiesce.record.seal.chain.SealFault.Kind.MISSING;
import static io.quiesce.record.seal.chain.SealFault.Kind.REORDERED;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** Names the events by which a file differs from its seal. */
final class EventLines {

    private static final int MAX_LINES = 2 * Seal.MAX_EVENTS;
    private static final int START_LENGTH = 40;
    private static final Pattern NUMBER = Pattern.compile("\\{\"no\":(\\d{1,19}),");

    /** @param start the first characters, which hold the event's number */
    private record Line(int place, String hash, String start) {}

    private EventLines() {}

    /** Call it only for a file whose hash differs: the result is never empty. */
    static List<SealFault> differences(Seal seal, InputStream file) throws IOException {
        List<SealFault> faults = new ArrayList<>();
        List<Line> lines = read(new BufferedInputStream(file));
        List<String> expected =
                new ArrayList<>(seal.events().stream().map(Seal.Entry::hash).toList());
        for (Seal.Entry event : seal.events()) {
            String subject = "event " + event.name();
            int at = lines.stream().map(Line::hash).toList().indexOf(event.hash());
            for (; at > 0 && !expected.contains(lines.get(0).hash()); at--) {
                faults.add(added(seal, lines.remove(0)));
            }
            if (at >= 0) {
                lines.remove(at);
                if (at > 0) {
                    faults.add(new SealFault(REORDERED, subject));
                }
            } else if (lines.isEmpty() || expected.contains(lines.get(0).hash())) {
                faults.add(new SealFault(MISSING, subject));
            } else {
                lines.remove(0);
                faults.add(new SealFault(CHANGED, subject));
            }
            expected.remove(0);
        }
        lines.forEach(line -> faults.add(added(seal, line)));
        return faults.isEmpty() ? List.of(new SealFault(CHANGED, "file " + SealedFiles.events(seal.number()))) : faults;
    }

    private static SealFault added(Seal seal, Line line) {
        Matcher number = NUMBER.matcher(line.start());
        return new SealFault(
                ADDED,
                "line %d of %s".formatted(line.place(), SealedFiles.events(seal.number())),
                number.lookingAt() ? "It claims to be event " + number.group(1) + "." : "");
    }

    /** Keeps no line in memory, because it may have any length. Stops after {@link #MAX_LINES} lines. */
    private static List<Line> read(InputStream in) throws IOException {
        List<Line> lines = new ArrayList<>();
        MessageDigest digest = DigestUtils.getSha256Digest();
        StringBuilder start = new StringBuilder();
        int next = 0;
        while (next >= 0 && lines.size() < MAX_LINES) {
            next = in.read();
            if (next >= 0) {
                digest.update((byte) next);
                if (start.length() < START_LENGTH) {
                    start.append((char) next);
                }
            }
            if (next == '\n' || (next < 0 && !start.isEmpty())) {
                lines.add(new Line(lines.size() + 1, HexFormat.of().formatHex(digest.digest()), start.toString()));
                start.setLength(0);
            }
        }
        return lines;
    }
}
