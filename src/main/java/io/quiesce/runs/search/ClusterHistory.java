package io.quiesce.runs.search;

import io.quiesce.lease.ChildRuns;
import io.quiesce.runs.evidence.Evidence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the ended runs that held a cluster's lock. Thread-safe. */
@Component
public final class ClusterHistory {

    static final String ANY_CLUSTER = "";

    /** Window functions could pick the candidates too, but they sort all runs twice by their texts. */
    private static final String LATEST_FIRST =
            """
            select p.ID_, p.BUSINESS_KEY_, p.PROC_DEF_KEY_, p.END_ACT_ID_, n.root_id
            from ACT_HI_PROCINST p left join plan n on n.root_id = p.ID_
            where p.SUPER_PROCESS_INSTANCE_ID_ is null and p.END_TIME_ is not null
                and p.ID_ not in (select root_id from read_only_run) and p.ID_ not in %s
                and (:only = '' or p.BUSINESS_KEY_ like :begins)
            order by p.END_TIME_ desc, p.START_TIME_ desc, p.ID_"""
                    .formatted(ChildRuns.IDS_OF_NODES);

    private static final String IDLE =
            """
            select n.root_id from plan n where n.root_id in (:ids) and n.approved_by is null
                and not exists (select 1 from command c where c.root_id = n.root_id and %s)"""
                    .formatted(Evidence.ACTS);

    private final JdbcClient jdbc;

    ClusterHistory(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Maps each cluster to the ids that {@link StateCandidates#ranked} returns for it. */
    public Map<String, List<String>> endedRuns(String only, int recent) {
        Map<String, StateCandidates> candidates = new HashMap<>();
        jdbc.sql(LATEST_FIRST).param("only", only).param("begins", only + "%").query(row -> {
            String place = Objects.requireNonNullElse(row.getString(2), "");
            int slash = place.indexOf('/');
            String cluster = slash < 0 ? place : place.substring(0, slash);
            if (only.equals(ANY_CLUSTER) || only.equals(cluster)) {
                var kind = new StateCandidates.Kind(place, row.getString(3), row.getString(4));
                candidates
                        .computeIfAbsent(cluster, any -> new StateCandidates())
                        .addOlder(row.getString(1), kind, row.getString(5) != null);
            }
        });
        Set<String> idle = idleAmong(
                candidates.values().stream().flatMap(StateCandidates::ids).toList());
        Map<String, List<String>> ranked = new HashMap<>();
        candidates.forEach((cluster, ofCluster) -> ranked.put(cluster, ofCluster.ranked(recent, idle)));
        return ranked;
    }

    private Set<String> idleAmong(List<String> ids) {
        return ids.isEmpty()
                ? Set.of()
                : jdbc.sql(IDLE).param("ids", ids).query(String.class).set();
    }
}
