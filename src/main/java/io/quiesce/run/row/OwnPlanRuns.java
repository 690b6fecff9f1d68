package io.quiesce.run.row;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the plan-only runs that a person has started, with their children. Thread-safe. */
@Component
public final class OwnPlanRuns {

    /**
     * An SQL condition on the run {@code p}, with the person as its parameter. A real series has plan-only children
     * too, so the ancestors decide. Runs nest three deep: a site, a series and a node.
     */
    public static final String CONDITION = """
            (p.person = ? and p.kind = 'PLAN_ONLY' and (p.parent_id is null or exists (
                select 1 from run parent join run origin on origin.id = coalesce(parent.parent_id, parent.id)
                where parent.id = p.parent_id and origin.parent_id is null and origin.kind = 'PLAN_ONLY')))""";

    private final JdbcClient jdbc;

    OwnPlanRuns(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public boolean contains(String person, String runId) {
        return jdbc.sql("select p.id from run p where p.id = ? and " + CONDITION)
                .params(runId, person)
                .query(String.class)
                .optional()
                .isPresent();
    }
}
