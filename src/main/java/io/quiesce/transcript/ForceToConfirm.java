package io.quiesce.transcript;

import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores a forceful decision until a second person confirms it. Administrators can change the engine's own data, but
 * not this table. Each change belongs to the caller's transaction.
 */
@Component
public final class ForceToConfirm {

    private final JdbcClient jdbc;

    ForceToConfirm(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Replaces the run's pending decision, if there is one. */
    public void ask(String rootId, ForcefulDecision asked) {
        clear(rootId);
        jdbc.sql("insert into force_to_confirm (root_id, person, text) values (?, ?, ?)")
                .params(rootId, asked.person(), Transcript.storable(asked.text()))
                .update();
    }

    /** Removes the pending decision after the second person has confirmed or refused it. */
    public void clear(String rootId) {
        jdbc.sql("delete from force_to_confirm where root_id = ?").param(rootId).update();
    }

    /** Empty if nothing waits for a confirmation. */
    public Optional<ForcefulDecision> of(String rootId) {
        String sql = "select person, text from force_to_confirm where root_id = ?";
        return jdbc.sql(sql).param(rootId).query(ForcefulDecision.class).optional();
    }
}
