package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.audit.HostIndexMigration;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Postgres;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long the audit page takes to answer with a million events. Each answer includes the counts of all tabs. */
class AuditBench {

    private static final int EVENTS = 1_000_000;
    private static final int AT_ONCE = 10_000;
    private static final int WARM_UP = 3;
    private static final int REQUESTS = 20;
    private static final double MAX_MILLIS = 300;

    /**
     * Three years of 10 clusters with 20 nodes each. Of each 100 events, 70 are the changes of one run, and 15 are
     * logins. One event in 500 is forced.
     */
    private static final String FILL = """
            insert into audit_event (happened_at, kind, category, person, second_person, cluster, node, run_id, runbook,
                comment_text, forced, imported, text, details)
            select current_timestamp - (%d - x) * interval '95' second,
                case when k < 70 then 'host-changed' when k < 85 then 'login' when k < 90 then 'decision'
                    when k < 95 then 'run-started' when k < 97 then 'refused' when k = 97 then 'deployed'
                    when k = 98 then 'user-changed' else 'log-exported' end,
                case when k < 70 then 'changes' when k < 85 then 'logins' when k < 90 then 'decisions'
                    when k < 95 then 'runs' when k < 97 then 'refusals' when k = 97 then 'deployments'
                    when k = 98 then 'rights' else 'log' end,
                case when mod(run, 3) = 0 then 'operator' else 'person-' || mod(run, 41) end,
                case when mod(x, 500) = 85 then 'approver' else '' end,
                case when k < 70 or k between 85 and 94 then 'cluster-' || mod(run + run / 10, 10) else '' end,
                case when k < 70 then 'node-' || (mod(run + run / 10, 10) * 20 + mod(x, 20)) else '' end,
                case when k < 70 or k between 85 and 94 then '0b9f2c1e-7a31-11f0-9c55-0242ac1' || run else '' end,
                case when k < 70 or k between 85 and 94 then 'ceph-shutdown' else '' end,
                case when k between 85 and 94 then 'The rack is moved on Saturday, see CHG-' || run else '' end,
                mod(x, 500) = 85, false,
                case when k < 70 then 'Stop the daemons of the host' else 'Logged in from 10.20.4.' || mod(x, 250) end,
                '{"command":"' || x || '","script":"stop-daemons.sh","step":"Task_StopDaemons"}'
            from (select x, mod(x, 100) k, x / 100 run from %s) numbers""";

    @TempDir
    Path directory;

    @Test
    void answersWithinAThirdOfASecondOnAnH2File() throws SQLException {
        String url = "jdbc:h2:async:" + directory.resolve("db") + ";DB_CLOSE_ON_EXIT=FALSE";
        measure(url, "system_range(%d, %d)");
    }

    @Test
    void answersWithinAThirdOfASecondOnPostgresql() throws SQLException {
        measure(Postgres.empty().url(), "generate_series(%d, %d) x");
    }

    private void measure(String url, String series) throws SQLException {
        try (Forked migrating = engine(url)) {
            migrating.awaitPort();
        }
        long began = System.nanoTime();
        fill(url, series);
        System.out.printf("%n%s: filled in %d s%n", url, (System.nanoTime() - began) / 1_000_000_000);
        try (Forked engine = engine(url)) {
            measure(new Desk(engine.awaitPort(), "auditor"));
        }
    }

    /** The long interval keeps the engine from sealing the events that the test has inserted. */
    private Forked engine(String url) {
        return Forked.start(
                directory,
                "engine",
                List.of(
                        "--server.port=0",
                        "--spring.datasource.url=" + url,
                        "--quiesce.lab-directory=" + directory.resolve("lab"),
                        "--quiesce.seal.every=1d"));
    }

    private static void fill(String url, String series) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement statement = connection.createStatement()) {
            for (int first = 1; first <= EVENTS; first += AT_ONCE) {
                String numbers = series.formatted(first, first + AT_ONCE - 1);
                statement.execute(FILL.formatted(EVENTS, numbers));
                statement.execute("insert into sealed_event select x, x / 1000 from " + numbers);
            }
            // as in an upgrade, the index tables have no statistics; those of empty tables would cause full scans
            long began = System.nanoTime();
            connection.setAutoCommit(false);
            new HostIndexMigration(connection).run();
            connection.setAutoCommit(true);
            System.out.printf("%nhost index built in %d s%n", (System.nanoTime() - began) / 1_000_000_000);
            statement.execute("analyze");
        }
    }

    private static void measure(Desk auditor) {
        // the JVM compiles the code of the page during the first requests
        for (int number = 0; number < REQUESTS; number++) {
            auditor.file("/audit");
        }
        List<String> slow = new ArrayList<>();
        System.out.printf(Locale.ROOT, "%-32s %8s %8s %8s%n", "milliseconds", "median", "p95", "most");
        searches().forEach((name, search) -> {
            double[] took = new double[REQUESTS];
            for (int number = 0; number < WARM_UP + REQUESTS; number++) {
                double millis = millis(auditor, "/audit?" + search.apply(number), "q-kinds");
                took[Math.max(0, number - WARM_UP)] = millis;
            }
            Arrays.sort(took);
            double p95 = took[(int) Math.ceil(REQUESTS * 0.95) - 1];
            System.out.printf(
                    Locale.ROOT, "%-32s %8.0f %8.0f %8.0f%n", name, took[REQUESTS / 2], p95, took[REQUESTS - 1]);
            if (p95 > MAX_MILLIS) {
                slow.add("%s: %.0f ms".formatted(name, p95));
            }
        });
        for (String path : List.of("/audit?text=CHG-1011&whole=yes", "/audit.csv?cluster=cluster-1&text=the")) {
            System.out.printf(Locale.ROOT, "without a limit: %s %.0f%n", path, millis(auditor, path, "CHG-"));
        }
        assertThat(slow).isEmpty();
    }

    /** The values vary, so that few requests repeat an earlier one. */
    private static Map<String, IntFunction<String>> searches() {
        List<String> kinds = List.of("decisions", "changes", "runs", "logins", "deployments", "rights", "refusals");
        IntFunction<LocalDate> day = number -> LocalDate.now().minusDays(number * 43L);
        Map<String, IntFunction<String>> searches = new LinkedHashMap<>();
        searches.put("all", number -> "");
        searches.put("older entries", number -> "before=" + (EVENTS - number * 41_113));
        searches.put("a tab", number -> "kind=" + kinds.get(number % kinds.size()));
        searches.put(
                "a period",
                number -> "period=" + List.of("day", "week", "month", "year").get(number % 4));
        searches.put("a day", number -> "from=" + day.apply(number) + "&to=" + day.apply(number));
        searches.put("a cluster", number -> "cluster=cluster-" + number % 10);
        searches.put("a node", number -> "node=node-" + number * 7);
        searches.put(
                "a person",
                number -> "person="
                        + List.of("operator", "approver", "person-" + number, "nobody")
                                .get(number % 4));
        searches.put("forced", number -> "forced=yes&to=" + day.apply(number));
        searches.put("a rare word", number -> "text=CHG-" + (9_999 - number));
        searches.put("an absent word without digits", number -> "text=absent" + (char) ('a' + number));
        searches.put("a common word", number -> "text=the&to=" + day.apply(number));
        searches.put("forced, in a cluster", number -> "forced=yes&cluster=cluster-" + number % 10);
        searches.put("a person in a cluster", number -> "person=operator&cluster=cluster-" + number % 11);
        searches.put("a person on a node", number -> "person=person-" + number + "&node=node-" + number * 7);
        searches.put(
                "a person, a cluster and a word", number -> "person=operator&text=rack&cluster=cluster-" + number % 10);
        return searches;
    }

    private static double millis(Desk auditor, String path, String expected) {
        long from = System.nanoTime();
        byte[] answer = auditor.file(path);
        double millis = (System.nanoTime() - from) / 1e6;
        assertThat(new String(answer, StandardCharsets.UTF_8).contains(expected))
                .as(path)
                .isTrue();
        return millis;
    }
}
