package io.quiesce.core.database;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A column whose values H2 generates.
 *
 * <p>H2 reserves these values in batches. While one thread stores the limit of a new batch, others already use its
 * values and commit ({@code Sequence.getNext}, as of H2 2.3). After a crash at that moment, H2 would generate those
 * values again, and the first inserts would fail as duplicates.
 *
 * @param generatedNext the value that H2 would generate next
 * @param highest the highest value in the table, or 0 if it is empty
 */
public record IdentityColumn(String table, String name, long generatedNext, long highest) {

    private static final String COLUMNS = """
            select table_name, column_name, identity_base from information_schema.columns
            where table_schema = current_schema and is_identity = 'YES'""";

    /** Reads the identity columns of an H2 database, while others may be inserting. */
    public static List<IdentityColumn> readAll(JdbcClient h2) {
        return h2.sql(COLUMNS)
                .query((row, number) -> read(h2, row.getString("table_name"), row.getString("column_name")))
                .list();
    }

    /** Reads the rows before the generator, so that a concurrent insert cannot make it look behind. */
    private static IdentityColumn read(JdbcClient h2, String table, String name) {
        long highest = h2.sql("select coalesce(max(\"%s\"), 0) from \"%s\"".formatted(name, table))
                .query(Long.class)
                .single();
        long generatedNext = h2.sql(COLUMNS + " and table_name = ?")
                .param(table)
                .query((row, number) -> row.getLong("identity_base"))
                .single();
        return new IdentityColumn(table, name, generatedNext, highest);
    }

    boolean isBehind() {
        return generatedNext <= highest;
    }

    /** Returns the statement that makes the column continue at its first unused value, on H2 or PostgreSQL. */
    public String restartStatement() {
        return "alter table %s alter %s restart with %d".formatted(table, name, Math.max(generatedNext, highest + 1));
    }
}
