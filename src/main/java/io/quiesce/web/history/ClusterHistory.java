package io.quiesce.web.history;

import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.row.RunRows;
import io.quiesce.run.row.StateCandidates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the ended runs that held a cluster's lock. Thread-safe. */
@Component
public final class ClusterHistory {

    static final String ANY_CLUSTER = "";

    private static final String IDLE = """
            select n.root_id from plan n where n.root_id in (:ids) and n.approved_by is null
                and not exists (select 1 from command c where c.root_id = n.root_id and %s)""".formatted(Transcript.CHANGES);

    private final JdbcClient jdbc;
    private final RunRows runs;

    ClusterHistory(JdbcClient jdbc, RunRows runs) {
        this.jdbc = jdbc;
        this.runs = runs;
    }

    /** Maps each cluster to the ids that {@link StateCandidates#ranked} returns for it. */
    public Map<String, List<String>> endedRuns(String only, int recent) {
        Map<String, StateCandidates> candidates =
                runs.stateCandidates(Optional.of(only).filter(name -> !name.equals(ANY_CLUSTER)));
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
