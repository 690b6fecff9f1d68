package io.quiesce.core.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.support.StoreFixture;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;

class SqlClientTest extends StoreFixture {

    private enum Colour {
        RED
    }

    private record Inner(String name) {}

    private record Outer(Inner inner, boolean isOn, Colour colour, Instant seenAt, Long size) {}

    private final SqlClient client = new SqlClient(jdbc);

    private SqlClient.BoundStatement stored(Object... values) {
        client.update(
                "create table if not exists t (size bigint, seen_at timestamp with time zone, colour text, is_on boolean, name text)");
        client.update("insert into t values (?, ?, ?, ?, ?)", values);
        return client.sql("select size, seen_at, colour, is_on, name from t");
    }

    @Test
    void mapsColumnsByName() {
        assertThat(stored(7, NOW, Colour.RED, true, "a").list(Outer.class))
                .containsExactly(new Outer(new Inner("a"), true, Colour.RED, NOW, 7L));
    }

    @Test
    void keepsNulls() {
        assertThat(stored(null, null, null, false, null).list(Outer.class))
                .containsExactly(new Outer(new Inner(null), false, null, null, null));
        assertThat(client.sql("select max(seen_at) from t").optional(Instant.class))
                .isEmpty();
    }

    @Test
    void refusesNullForAPrimitive() {
        assertThatThrownBy(() -> stored(7, NOW, Colour.RED, null, "a").list(Outer.class))
                .hasMessageContaining("is_on is NULL");
    }

    @Test
    void refusesAMissingColumn() {
        assertThatThrownBy(() -> client.sql("select 'a' as other").list(Inner.class))
                .isInstanceOf(DataAccessException.class);
    }

    @Test
    void readsTimesWithAnyOffsetAndThoseOfTheEngine() {
        createEngineTables();
        openTask();

        assertThat(client.sql("select CREATE_TIME_ from ACT_RU_TASK").single(Instant.class))
                .isEqualTo(at(-5));
        assertThat(client.sql("select timestamp with time zone '2026-03-01 08:45:00.123+05:45'")
                        .single(Instant.class))
                .isEqualTo(NOW);
    }
}
