package io.quiesce.web.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import io.quiesce.web.visitor.Visitor;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunKindsTest extends StoreFixture {

    private final RunSearch search = new RunSearch(jdbc, null, new RunsByWord(jdbc));

    @BeforeEach
    void insertRuns() {
        insert("run", "id, kind, person", "change", "MAINTENANCE", "edda");
        insert("run", "id, kind, person", "plan", "PLAN_ONLY", "edda");
        insert("run", "id, kind, person, routine", "timed", "PLAN_ONLY", "timer", true);
    }

    private static RunQuery ofKind(String kind) {
        return RunQuery.of(Map.of("kind", kind), ZoneOffset.UTC);
    }

    @Test
    void findsRunsByTheirKind() {
        assertThat(search.all(ofKind("maintenance"), 9)).containsExactly("change");
        assertThat(search.all(ofKind("plan-only"), 9)).containsExactly("plan", "timed");
        assertThat(search.all(ofKind("routine"), 9)).containsExactly("timed");
    }

    @Test
    void editorsFindOnlyTheirOwnPlans() {
        assertThat(search.all(ofKind("all"), new Visitor("edda", Set.of("editor")), 9))
                .containsExactly("plan");
    }
}
