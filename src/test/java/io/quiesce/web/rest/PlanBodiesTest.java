package io.quiesce.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.Plan;
import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanBodiesTest {

    private static Plan plan(String view) {
        return PlanBodies.plan(Json.readTree("a view", view), Optional.empty());
    }

    @Test
    void whatAnEarlierReleaseDidNotStoreIsEmpty() {
        Plan plan = plan("""
                {"hash": "abc", "drainLimit": "", "steps": [{"node": "n1", "what": "stop", "kind": "change"}], "findings": []}""");

        assertThat(plan.steps()).containsExactly(new Plan.Step(null, "n1", null, "stop", "change", null));
        assertThat(plan.blocked()).isFalse();
        assertThat(List.of(plan.notes(), plan.checks(), plan.changes(), plan.vms(), plan.volumes()))
                .allMatch(List::isEmpty);
    }

    @Test
    void carriesAllThatAnApproverMustRead() {
        Plan plan = plan("""
                {"hash": "abc", "others": "n2 stays at 100%.", "agreedBy": "alan", "scripts": {"a.sh": "sync"},
                 "findings": [{"severity": "blocks", "importance": "x", "subject": "n1", "text": "Off.", "code": "host.off"}],
                 "changes": [{"change": "added", "where": "n1", "what": "stop"}],
                 "volumes": [{"volume": "v", "holder": "db", "kind": "mount"}]}""");

        assertThat(plan.blocked()).isTrue();
        assertThat(plan.findings()).containsExactly(new Plan.Finding("blocks", "n1", "Off.", "host.off", false));
        assertThat(plan.notes()).hasSize(2).contains("n2 stays at 100%.").anyMatch(note -> note.contains("alan"));
        assertThat(plan.scripts()).containsEntry("a.sh", "sync");
        assertThat(plan.changes()).containsExactly(new Plan.Change("added", "n1", "stop"));
        assertThat(plan.volumes()).containsExactly(new Plan.Volume("v", "db", "mount"));
    }
}
