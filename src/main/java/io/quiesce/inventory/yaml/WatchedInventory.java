package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Follows the inventory file, and keeps its last good version. Thread-safe.
 *
 * <p>Each poll opens the path anew and compares contents, so it also sees a rename or a new target of a link. A change
 * counts only when two polls agree, because the file may be half written.
 */
public final class WatchedInventory {

    /** An unchanged text is parsed again after this many polls, since the files that it names can change too. */
    static final int POLLS_PER_PARSE = 30;

    private final Path file;
    private final List<Stack> builtInStacks;

    /** False unless the inventory is a regular file: a pipe can be read only once. */
    private final boolean isWatched;

    private volatile InventoryVersion lastGood;
    private volatile List<InventoryFault> faults = List.of();

    private Reading last;
    private byte[] lastBytes;
    private boolean isSettled = true;
    private int pollsSinceParse;

    /**
     * @param text null if the file could not be read
     * @param entries null if there are faults
     */
    private record Reading(@Nullable String text, Inventory.@Nullable Entries entries, List<InventoryFault> faults) {}

    /** @throws InvalidInventoryException if the file is faulty now */
    public WatchedInventory(Path file, List<Stack> builtInStacks) {
        this.file = file;
        this.builtInStacks = List.copyOf(builtInStacks);
        this.isWatched = Files.isRegularFile(file);
        this.lastBytes = InventoryText.bytesOf(file);
        String text = InventoryText.decode(file, lastBytes);
        Inventory.Entries entries = parse(text).entries();
        this.lastGood = version(text, entries);
        this.last = new Reading(text, entries, List.of());
    }

    public Path file() {
        return file;
    }

    public InventoryVersion lastGood() {
        return lastGood;
    }

    /** Returns why the present file is refused; empty if it is {@link #lastGood}. */
    public Optional<InvalidInventoryException> refusal() {
        List<InventoryFault> now = faults;
        return now.isEmpty() ? Optional.empty() : Optional.of(InvalidInventoryException.of(file, now));
    }

    /**
     * Reads a text as if it stood in the file.
     *
     * @throws InvalidInventoryException if it is faulty
     */
    public Inventory parse(String text) {
        return InventoryFile.parse(text, file, builtInStacks, InventoryFile.home());
    }

    public synchronized void poll() {
        if (!isWatched) {
            return;
        }
        Reading now = read();
        boolean agrees = now.equals(last);
        if (agrees && !isSettled) {
            settle(now);
        }
        isSettled = agrees;
        last = now;
    }

    private Reading read() {
        String text = null;
        try {
            byte[] bytes = InventoryText.bytesOf(file);
            boolean isUnchanged = last.text() != null && Arrays.equals(bytes, lastBytes);
            if (isSettled && isUnchanged && ++pollsSinceParse < POLLS_PER_PARSE) {
                return last;
            }
            pollsSinceParse = 0;
            lastBytes = bytes;
            text = InventoryText.decode(file, bytes);
            refuseIfCutOff(text);
            return new Reading(text, parse(text).entries(), List.of());
        } catch (InvalidInventoryException faulty) {
            return new Reading(text, null, faulty.faults());
        }
    }

    /**
     * Refuses a file that looks truncated. A full disk can cut {@code 10.0.0.12} to {@code 10.0.0.1}, which is the
     * valid address of another host.
     */
    private void refuseIfCutOff(String text) {
        String whole = lastGood.text();
        if (!text.isEmpty()
                && text.length() < whole.length()
                && whole.startsWith(text)
                && !isLineBreak(text.charAt(text.length() - 1))
                && !isLineBreak(whole.charAt(text.length()))) {
            throw InvalidInventoryException.ofFile(
                    file, "cut off in the middle of a line", "the whole file; if this is all, add a line break");
        }
    }

    private static boolean isLineBreak(char character) {
        return character == '\n' || character == '\r';
    }

    private void settle(Reading reading) {
        String text = reading.text();
        Inventory.Entries entries = reading.entries();
        if (text != null && entries != null) {
            lastGood = version(text, entries);
        }
        faults = reading.faults();
    }

    private static InventoryVersion version(String text, Inventory.Entries entries) {
        return new InventoryVersion(UUID.randomUUID().toString(), text, new Inventory(entries));
    }
}
