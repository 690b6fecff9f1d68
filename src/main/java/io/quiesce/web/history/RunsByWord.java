package io.quiesce.web.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Filters runs by the words they contain. Thread-safe.
 *
 * <p>Normally one query fetches all runs that have a word. That is slow for a very common prefix, which nearly every
 * run has. For such a prefix the runs are checked in batches, only as far as the caller reads.
 *
 * <p>This class chooses between the two ways, because the databases choose badly. H2 would look at 20,000 runs for a
 * word that three of them have.
 */
@Component
public final class RunsByWord {

    private static final int BATCH_SIZE = 200;

    /** Avoids "exists": PostgreSQL would read all runs that have the word, again for each batch. */
    private static final String HAS_WORD = """
            (select 1 from run_word w
            where w.root_id = p.id and w.word >= :from%1$s and w.word < :to%1$s
            fetch first 1 rows only) = 1""";

    private final JdbcClient jdbc;
    private final int maxRead;

    @Autowired
    RunsByWord(JdbcClient jdbc) {
        this(jdbc, 10_000);
    }

    /**
     * For tests.
     *
     * @param maxRead the most rows fetched for a prefix before the runs are checked in batches instead
     */
    public RunsByWord(JdbcClient jdbc, int maxRead) {
        this.jdbc = jdbc;
        this.maxRead = maxRead;
    }

    /** Returns the runs that have all the words, in the given order. The stream may query the database lazily. */
    public Stream<String> filter(List<WordRange> words, List<String> runs) {
        List<String> candidates = runs;
        List<WordRange> frequent = new ArrayList<>();
        for (WordRange word : words) {
            List<String> read = runsWith(word);
            if (!word.isWhole() && read.size() > maxRead) {
                frequent.add(word);
            } else {
                Set<String> matching = new HashSet<>(read);
                candidates = candidates.stream().filter(matching::contains).toList();
            }
        }
        return frequent.isEmpty() ? candidates.stream() : filterInBatches(frequent, candidates);
    }

    private List<String> runsWith(WordRange word) {
        String bound = word.isWhole() ? "" : " fetch first " + (maxRead + 1) + " rows only";
        return jdbc.sql("select root_id from run_word where word >= ? and word < ?" + bound)
                .params(word.from(), word.to())
                .query(String.class)
                .list();
    }

    private Stream<String> filterInBatches(List<WordRange> words, List<String> runs) {
        return IntStream.iterate(0, from -> from < runs.size(), from -> from + BATCH_SIZE)
                .mapToObj(from -> runs.subList(from, Math.min(from + BATCH_SIZE, runs.size())))
                .flatMap(batch -> filterBatch(batch, words).stream());
    }

    private List<String> filterBatch(List<String> runs, List<WordRange> words) {
        StringBuilder sql = new StringBuilder("select p.id from run p where p.id in (:runs)");
        Map<String, Object> values = new HashMap<>(Map.of("runs", runs));
        for (WordRange word : words) {
            int number = values.size();
            sql.append(" and ").append(HAS_WORD.formatted(number));
            values.put("from" + number, word.from());
            values.put("to" + number, word.to());
        }
        Set<String> matching =
                jdbc.sql(sql.toString()).params(values).query(String.class).set();
        return runs.stream().filter(matching::contains).toList();
    }
}
