package io.quiesce.app.cli.database;

import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The tables that a connection to H2 or PostgreSQL sees in its schema. */
record Tables(Connection connection) {

    JdbcClient jdbc() {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    /** The tables that are copied. Each database has its own history of migrations. */
    List<String> names() {
        return allNames().stream()
                .filter(name -> !name.equals("flyway_schema_history"))
                .toList();
    }

    /** In lower case. Views do not count, because extensions such as pg_stat_statements add some to every database. */
    List<String> allNames() {
        return jdbc().sql("""
                select lower(table_name) from information_schema.tables
                where table_schema = current_schema and table_type = 'BASE TABLE' order by 1""").query(String.class).list();
    }

    Map<String, Long> countRows(Collection<String> tables) {
        Map<String, Long> rows = new TreeMap<>();
        tables.forEach(table -> rows.put(
                table,
                jdbc().sql("select count(*) from " + table).query(Long.class).single()));
        return rows;
    }
}
