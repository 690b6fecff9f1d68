package io.quiesce.web.search;

import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.record.transcript.Words;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.web.evidence.CommandQuery;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.history.RunState;
import io.quiesce.web.history.StartableRunbooks;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Translates the filters of a search into SQL. Words and nodes are left to {@link RunsByWord}. */
final class RunConditions {

    private static final String PERSON_TOOK_PART =
            """
            (p.START_USER_ID_ = ? or p.ID_ in (select e.root_id from decision e where e.person = ?)
                or p.ID_ in (select k.parent_id from child_run k join decision e on e.root_id = k.child_id where e.person = ?)
                or p.ID_ in (select w.root_id from run_word w where w.word = ?))""";

    /** With a node, the change must have gone to that node. */
    private static final String CHANGED_SOMETHING =
            """
            (exists (select 1 from command c where c.root_id = p.ID_ and %1$s and (? = '' or c.node = ?))
                or exists (select 1 from child_run k join command c on c.root_id = k.child_id
                    where k.parent_id = p.ID_ and %1$s and (? = '' or c.node = ?)))"""
                    .formatted(Evidence.ACTS);

    private static final String ENDED_IN_INTERRUPTION =
            """
            p.END_ACT_ID_ = ?
                and exists (select 1 from ACT_HI_ACTINST a where a.PROC_INST_ID_ = p.ID_ and a.ACT_ID_ = ?)""";

    private static final String READ_ONLY = "(select root_id from read_only_run%s)";
    private static final String PLANNED = READ_ONLY.formatted(" where kind = 'PLAN_ONLY' and answer is not null");

    private final List<String> conditions = new ArrayList<>(List.of("p.SUPER_PROCESS_INSTANCE_ID_ is null"));
    private final List<Object> parameters = new ArrayList<>();

    RunConditions(RunQuery query, StartableRunbooks startable) {
        String cluster = query.value("cluster");
        if (!cluster.isEmpty()) {
            String anyNode = CommandQuery.escapedForLike(cluster) + "/%";
            add("(p.BUSINESS_KEY_ = ? or p.BUSINESS_KEY_ like ? escape '!')", cluster, anyNode);
        }
        if (!query.value("runbook").isEmpty()) {
            add("p.PROC_DEF_KEY_ = ?", query.value("runbook"));
        }
        if (query.version() > 0) {
            add("p.PROC_DEF_ID_ in (select d.ID_ from ACT_RE_PROCDEF d where d.VERSION_ = ?)", query.version());
        }
        String person = query.value("person");
        if (!person.isEmpty()) {
            byte[] word = Words.person(person).getBytes(StandardCharsets.UTF_8);
            add(PERSON_TOOK_PART, person, person, person, word);
        }

        if (CommandQuery.isChangesOnly(query.value("changed"))) {
            String node = query.value("node");
            add(CHANGED_SOMETHING, node, node, node, node);
        }

        addKind(query.value("kind"));
        if (!query.findsChildren()) {
            add("p.ID_ not in " + (query.value("cluster").isEmpty() ? ChildRuns.IDS : ChildRuns.IDS_OF_NODES));
        }
        addOutcome(query.value("outcome"), startable);

        query.state().ifPresent(state -> add(inState(state)));
        // the engine stores times as the server's local time, without a zone
        query.from().ifPresent(from -> add("p.START_TIME_ >= ?", Timestamp.from(from)));
        query.to().ifPresent(to -> add("p.START_TIME_ < ?", Timestamp.from(to)));
    }

    String select() {
        return "select p.ID_ from ACT_HI_PROCINST p where " + String.join(" and ", conditions);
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
            case "maintenance" -> add("p.ID_ not in " + READ_ONLY.formatted(""));
            case "plan-only" -> add("p.ID_ in " + READ_ONLY.formatted(" where kind = 'PLAN_ONLY'"));
            case "routine" -> add("p.ID_ in " + READ_ONLY.formatted(" where routine"));
            case "all" -> {}
            default -> add("p.ID_ not in " + READ_ONLY.formatted(" where routine"));
        }
    }

    private void addOutcome(String end, StartableRunbooks startable) {
        Optional<Answer> answer = Stream.of(Answer.values())
                .filter(each -> each.outcome().equals(end))
                .findFirst();
        if (answer.isPresent()) {
            add(
                    "p.ID_ in " + READ_ONLY.formatted(" where kind = 'PLAN_ONLY' and answer = ?"),
                    answer.get().name());
        } else if (end.equals(UndrawnAbort.OUTCOME)) {
            add("exists (select 1 from aborted_run a where a.root_id = p.ID_)");
        } else if (!end.isEmpty()) {
            Set<String> interruptions = startable.interruptions(end);
            String alternatives = (" or " + ENDED_IN_INTERRUPTION).repeat(interruptions.size());
            add("p.ID_ not in " + PLANNED);
            add("p.DELETE_REASON_ is null and (p.END_ACT_ID_ = ?" + alternatives + ")", end);
            interruptions.forEach(interruption -> parameters.addAll(List.of(interruption, end)));
        }
    }

    private static String inState(RunState state) {
        return switch (state) {
            case running -> "p.END_TIME_ is null";
            case ended ->
                "p.END_TIME_ is not null and p.DELETE_REASON_ is null and p.STATE_ <> 'EXTERNALLY_TERMINATED'"
                        + " and p.ID_ not in " + PLANNED;
            case deleted ->
                "p.END_TIME_ is not null and (p.DELETE_REASON_ is not null or p.STATE_ = 'EXTERNALLY_TERMINATED')"
                        + " and p.ID_ not in " + PLANNED;
            case planned -> "p.END_TIME_ is not null and p.ID_ in " + PLANNED;
        };
    }
}
