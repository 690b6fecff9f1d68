package io.quiesce.record.transcript;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.Debt;
import io.quiesce.core.facts.DebtKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores what runs left outstanding when they ended, such as unflushed volumes. Uses the caller's transaction. */
@Component
public final class Debts {

    private final SqlClient database;
    private final Transcript transcript;

    Debts(JdbcClient jdbc, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /** Replaces the run's outstanding item of this kind. An empty collection removes it. */
    public void keep(String runId, DebtKind kind, Collection<String> things) {
        Debt.of(kind, things).ifPresentOrElse(debt -> keep(runId, debt), () -> clear(runId, kind));
    }

    public void keep(String runId, Debt debt) {
        String things = debt.things().stream()
                .map(thing -> Transcript.storable(thing).replace('\n', ' '))
                .collect(Collectors.joining("\n"));
        transcript.write(() -> {
            clear(runId, debt.kind());
            database.update(
                    "insert into debt (root_id, kind, number, things) values (?, ?, ?, ?)",
                    runId,
                    debt.kind(),
                    debt.number(),
                    things);
        });
    }

    private void clear(String runId, DebtKind kind) {
        String sql = "delete from debt where root_id = ? and kind = ?";
        transcript.write(() -> database.update(sql, runId, kind));
    }

    /** Maps each run's id to its outstanding items, ordered by kind. Runs without any have no entry. */
    public Map<String, List<Debt>> of(Collection<String> runIds) {
        Map<String, List<Debt>> debts = new HashMap<>();
        if (!runIds.isEmpty()) {
            database.sql("select root_id, kind, number, things from debt where root_id in (:ids)")
                    .param("ids", runIds)
                    .forEachRow(row -> {
                        String names = row.getString("things");
                        List<String> things = names.isEmpty() ? List.of() : List.of(names.split("\n", -1));
                        Debt debt = new Debt(DebtKind.valueOf(row.getString("kind")), row.getInt("number"), things);
                        debts.computeIfAbsent(row.getString("root_id"), run -> new ArrayList<>())
                                .add(debt);
                    });
        }
        debts.values().forEach(ofRun -> ofRun.sort(Comparator.comparing(Debt::kind)));
        return debts;
    }

    /** Returns the objects of the run's outstanding item of this kind; none if it has no such item. */
    public List<String> findThings(String runId, DebtKind kind) {
        return of(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .filter(debt -> debt.kind() == kind)
                .flatMap(debt -> debt.things().stream())
                .toList();
    }
}
