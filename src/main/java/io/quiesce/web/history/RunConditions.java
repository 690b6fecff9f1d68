package io.quiesce.web.history;

import io.quiesce.core.database.EngineViews;
import io.quiesce.record.transcript.SearchWords;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.row.OwnPlanRuns;
import io.quiesce.run.row.RunRows;
import io.quiesce.web.evidence.CommandQuery;
import io.quiesce.web.visitor.Visitor;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Translates the filters of a search into SQL. Words and nodes are left to {@link RunsByWord}. */
final class RunConditions {

    private static final String PERSON_TOOK_PART = """
            (p.person = ? or p.id in (select e.root_id from decision e where e.person = ?)
                or p.id in (select k.parent_id from child_run k join decision e on e.root_id = k.child_id where e.person = ?)
                or p.id in (select w.root_id from run_word w where w.word = ?))""";

    /** With a node, the change must have gone to that node. */
    private static final String CHANGED_SOMETHING = """
            (exists (select 1 from command c where c.root_id = p.id and %1$s and (? = '' or c.node = ?))
                or exists (select 1 from child_run k join command c on c.root_id = k.child_id
                    where k.parent_id = p.id and %1$s and (? = '' or c.node = ?)))""".formatted(Transcript.CHANGES);

    private final List<String> conditions = new ArrayList<>(List.of("true"));
    private final List<Object> parameters = new ArrayList<>();

    RunConditions(RunQuery query) {
        String cluster = query.value("cluster");
        if (!cluster.isEmpty()) {
            String anyNode = CommandQuery.escapedForLike(cluster) + "/%";
            add("(p.place = ? or p.place like ? escape '!')", cluster, anyNode);
        }
        if (!query.value("runbook").isEmpty()) {
            add("p.runbook = ?", query.value("runbook"));
        }
        if (query.version() > 0) {
            add(
                    "p.definition_id in (select d.id from %s d where d.version = ?)".formatted(EngineViews.DEFINITIONS),
                    query.version());
        }
        String person = query.value("person");
        if (!person.isEmpty()) {
            byte[] word = SearchWords.person(person).getBytes(StandardCharsets.UTF_8);
            add(PERSON_TOOK_PART, person, person, person, word);
        }

        if (CommandQuery.isChangesOnly(query.value("changed"))) {
            String node = query.value("node");
            add(CHANGED_SOMETHING, node, node, node, node);
        }

        addKind(query.value("kind"));
        if (!query.findsChildren()) {
            add(query.value("cluster").isEmpty() ? RunRows.WITHOUT_PARENT : "not p.is_turn");
        }
        if (!query.value("outcome").isEmpty()) {
            add("p.outcome = ?", query.value("outcome"));
        }
        query.state().ifPresent(state -> add("p.state = ?", state.name()));
        query.from().ifPresent(from -> add("p.started_at >= ?", from.atOffset(ZoneOffset.UTC)));
        query.to().ifPresent(to -> add("p.started_at < ?", to.atOffset(ZoneOffset.UTC)));
    }

    /** Narrows the search to the runs that this visitor may read. */
    RunConditions visibleTo(Visitor visitor) {
        if (!visitor.mayView()) {
            add(OwnPlanRuns.CONDITION, visitor.person());
        }
        return this;
    }

    String select() {
        return "select p.id from run p where " + String.join(" and ", conditions);
    }

    List<Object> parameters() {
        return parameters;
    }

    private void add(String condition, Object... values) {
        conditions.add(condition);
        parameters.addAll(List.of(values));
    }

    private void addKind(String kind) {
        switch (kind) {
            case "maintenance" -> add("p.kind = 'MAINTENANCE'");
            case "plan-only" -> add("p.kind = 'PLAN_ONLY'");
            case "routine" -> add("p.routine");
            case "all" -> {}
            default -> add("not p.routine");
        }
    }
}
