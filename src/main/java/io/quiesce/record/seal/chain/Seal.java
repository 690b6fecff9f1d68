package io.quiesce.record.seal.chain;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One link of the chain. Its text is what an engine signs, and what the next seal names by its hash.
 *
 * @param number counts from 1, without gaps
 * @param previous the hash of the previous seal's text; {@link #NO_PREVIOUS} in the first seal
 * @param eventsHash the hash of the file with all lines of the events
 * @param events the hash of each line with its line feed, and the event's number, in the order of the file
 * @param records the hash of each record, and the id of its run
 * @param removed the ids of the runs that the clean-up removes
 */
public record Seal(
        long number,
        Instant time,
        String engine,
        String previous,
        String eventsHash,
        List<Entry> events,
        List<Entry> records,
        List<String> removed) {

    public static final String NO_PREVIOUS = "0".repeat(64);

    public static final int MAX_EVENTS = 1_000;

    /** An id or name in a seal. It becomes a file name, so it must not start with a dot. */
    static final Pattern WORD = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}");

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    public record Entry(String hash, String name) {

        public Entry {
            require(HASH, hash);
            require(WORD, name);
        }
    }

    /** Refuses any value that could add a line to the signed text, or leave the folder of an export. */
    public Seal {
        require(WORD, engine);
        require(HASH, previous);
        require(HASH, eventsHash);
        removed.forEach(run -> require(WORD, run));
        events = List.copyOf(events);
        records = List.copyOf(records);
        removed = List.copyOf(removed);
    }

    /** Whether a seal can hold this id or name. */
    public static boolean isValidName(String text) {
        return WORD.matcher(text).matches();
    }

    public static boolean isHash(String text) {
        return HASH.matcher(text).matches();
    }

    private static void require(Pattern pattern, String value) {
        if (!pattern.matcher(value).matches()) {
            throw new IllegalArgumentException("a seal cannot hold '%s', expected %s".formatted(value, pattern));
        }
    }

    public String text() {
        List<String> lines = new ArrayList<>(List.of(
                "quiesce-seal 1",
                "number " + number,
                "time " + time,
                "engine " + engine,
                "previous " + previous,
                "events " + eventsHash));
        events.forEach(event -> lines.add("event " + event.hash() + " " + event.name()));
        records.forEach(record -> lines.add("record " + record.hash() + " " + record.name()));
        removed.forEach(run -> lines.add("removed " + run));
        return String.join("\n", lines) + "\n";
    }

    /** Returns empty unless {@link #text} would write exactly this text. */
    public static Optional<Seal> parse(String text) {
        List<String[]> lines = text.lines().map(line -> line.split(" ")).toList();
        try {
            Seal seal = new Seal(
                    Long.parseLong(lines.get(1)[1]),
                    Instant.parse(lines.get(2)[1]),
                    lines.get(3)[1],
                    lines.get(4)[1],
                    lines.get(5)[1],
                    entries(lines, "event"),
                    entries(lines, "record"),
                    lines.stream()
                            .filter(words -> words[0].equals("removed"))
                            .map(words -> words[1])
                            .toList());
            return Optional.of(seal).filter(read -> read.text().equals(text));
        } catch (IndexOutOfBoundsException | IllegalArgumentException | DateTimeParseException malformed) {
            return Optional.empty();
        }
    }

    private static List<Entry> entries(List<String[]> lines, String key) {
        return lines.stream()
                .filter(words -> words[0].equals(key))
                .map(words -> new Entry(words[1], words[2]))
                .toList();
    }
}
