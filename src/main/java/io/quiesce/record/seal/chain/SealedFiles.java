package io.quiesce.record.seal.chain;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a chain, whether in a zip archive, a folder or the database. Their names and bytes are not trusted. */
public interface SealedFiles {

    String SIGNERS = "allowed_signers";
    String SCRIPT = "verify.sh";

    Pattern OF_SEAL = Pattern.compile("seals/([1-9]\\d{0,8})\\.txt(?:\\.sig)?|events/([1-9]\\d{0,8})\\.jsonl");
    Pattern OF_RUN = Pattern.compile("records/(" + Seal.WORD + ")\\.json");

    /** May be millions, so do not collect them. The caller closes the stream. */
    Stream<String> names() throws IOException;

    /** Opens one of the {@link #names}. Reading throws a {@link java.util.zip.ZipException} if the data is damaged. */
    InputStream open(String name) throws IOException;

    static String seal(long number) {
        return "seals/" + number + ".txt";
    }

    static String signature(long number) {
        return seal(number) + ".sig";
    }

    static String events(long number) {
        return "events/" + number + ".jsonl";
    }

    static List<String> fileNames(long number) {
        return List.of(seal(number), signature(number), events(number));
    }

    static String record(String run) {
        return "records/" + run + ".json";
    }

    /** Returns the number in the name of a seal, its signature or its events. */
    static Optional<Long> numberIn(String name) {
        Matcher matcher = OF_SEAL.matcher(name);
        return matcher.matches()
                ? Optional.of(Long.valueOf(matcher.group(matcher.group(1) == null ? 2 : 1)))
                : Optional.empty();
    }

    /** Returns the run in the name of a record. */
    static Optional<String> runIn(String name) {
        Matcher matcher = OF_RUN.matcher(name);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
