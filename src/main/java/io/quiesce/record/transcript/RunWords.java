package io.quiesce.record.transcript;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Stores the search words of a run, in the caller's transaction. Thread-safe.
 *
 * <p>A word is stored as UTF-8 bytes. PostgreSQL sorts text by the collation of a language, in which words with the
 * same prefix need not be adjacent.
 */
final class RunWords {

    private static final int BATCH_SIZE = 200;

    private final JdbcClient jdbc;

    RunWords(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Adds only the words that the run lacks. Hosts mostly repeat their output. */
    void save(String runId, Collection<String> words) {
        List<String> all = new ArrayList<>(new LinkedHashSet<>(words));
        for (int from = 0; from < all.size(); from += BATCH_SIZE) {
            add(runId, all.subList(from, Math.min(from + BATCH_SIZE, all.size())));
        }
    }

    /** Looks up each word separately. Given a list, H2 would compare it with all words of the run. */
    private void add(String runId, List<String> words) {
        String rows = words.stream().map(word -> "(cast(? as bytea))").collect(Collectors.joining(", "));
        List<Object> values = new ArrayList<>();
        values.add(runId);
        words.forEach(word -> values.add(word.getBytes(StandardCharsets.UTF_8)));
        values.add(runId);
        String sql = """
                insert into run_word (root_id, word)
                select cast(? as varchar(64)), said.word
                from (values %s) as said (word)
                where not exists (select 1 from run_word w where w.root_id = ? and w.word = said.word)""".formatted(rows);
        jdbc.sql(sql).params(values).update();
    }
}
