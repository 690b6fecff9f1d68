package io.quiesce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A correct product never shows that the judge can fail, so these tests play a product that omits changes. */
class PlanJudgeTest {

    private static final String RUN = "run";

    private final World world = new World(Subject.OVS.usualShape().newModel(Clock.systemUTC()));
    private final List<Violation> violations = new ArrayList<>();
    private final PlanJudge judge = new PlanJudge(world, run -> run, violations::add);

    private void approve(String nodes, String command) {
        JsonNode view = Json.readTree(
                "a plan",
                "{\"steps\": [{\"kind\": \"change\", \"node\": \"%s\", \"command\": \"%s\"}]}"
                        .formatted(nodes, command));
        judge.approved(RUN, view, false);
    }

    private List<PlannedChange> unmadeAtEnd() {
        judge.observe(node -> false);
        return judge.ended(RUN);
    }

    @Test
    void findsTheNodeThatWasNotShutDown() {
        approve("ovs-e1, ovs-e2", "shutdown -h now");

        judge.effect("shutdown ovs-e1");

        assertThat(unmadeAtEnd()).containsExactly(new PlannedChange(List.of("ovs-e2"), "shutdown -h now"));
    }

    @Test
    void findsAFlushThatWasOmittedBeforeThePowerOff() {
        approve("ovs-e1", "python2.7 - begin ‹volumes›");

        world.kill("ovs-e1");

        assertThat(unmadeAtEnd()).hasSize(1);
    }

    @Test
    void aGuestThatHasStoppedByItselfNeedsNoStop() {
        approve("ovs-e1", "virsh shutdown web01");

        world.crash("ovs-e1");

        assertThat(unmadeAtEnd()).isEmpty();
    }

    @Test
    void aPersonMayLeaveAChangeOut() {
        approve("ovs-e1", "virsh shutdown web01");

        judge.decided(RUN);

        assertThat(unmadeAtEnd()).isEmpty();
    }

    @Test
    void aChangeWithoutARuleDoesNotPass() {
        approve("ovs-e1", "sync");

        assertThat(violations).hasSize(1);
    }
}
