package io.quiesce.record.seal.chain;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A set of names from {@link SealedFiles}. A chain grows for ever, so each file of a seal takes only one bit. */
final class FileNames {

    private static final int FILES_PER_SEAL = 3;
    private static final int SEALS_PER_PAGE = 1_024;

    /** The bits are split into pages, so that a single high seal number does not allocate a huge set. */
    private final Map<Long, BitSet> pages = new TreeMap<>();

    private final Set<String> others = new LinkedHashSet<>();

    /** Returns whether the name is new. */
    boolean add(String name) {
        Optional<Long> number = SealedFiles.numberIn(name);
        if (number.isEmpty()) {
            return others.add(name);
        }
        BitSet page = pages.computeIfAbsent(number.get() / SEALS_PER_PAGE, first -> new BitSet());
        int bit = bit(number.get(), name);
        boolean isNew = !page.get(bit);
        page.set(bit);
        return isNew;
    }

    boolean contains(String name) {
        Optional<Long> number = SealedFiles.numberIn(name);
        if (number.isEmpty()) {
            return others.contains(name);
        }
        BitSet page = pages.get(number.get() / SEALS_PER_PAGE);
        return page != null && page.get(bit(number.get(), name));
    }

    /** Returns the numbers of the seals that have any of their files, in ascending order. */
    LongStream seals() {
        return pages.entrySet().stream()
                .flatMapToLong(page -> page.getValue().stream()
                        .map(bit -> bit / FILES_PER_SEAL)
                        .distinct()
                        .mapToLong(place -> page.getKey() * SEALS_PER_PAGE + place));
    }

    /** Returns the runs that have a record. */
    Stream<String> runs() {
        return others.stream().flatMap(name -> SealedFiles.runIn(name).stream());
    }

    private static int bit(long number, String name) {
        return (int) (number % SEALS_PER_PAGE) * FILES_PER_SEAL
                + SealedFiles.fileNames(number).indexOf(name);
    }
}
