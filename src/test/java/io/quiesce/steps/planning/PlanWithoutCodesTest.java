package io.quiesce.steps.planning;

import static io.quiesce.core.facts.Finding.needsConsent;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.SampleCode;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanChanges;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.ShownFinding;
import io.quiesce.run.plan.WholePlan;
import io.quiesce.steps.planning.PlanFixtures.StopPlan;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan that waits for approval across an upgrade from a release whose findings had no codes. */
class PlanWithoutCodesTest {

    private static final String RUN = "run of ovs";
    private static final String HASH = "0ec618f44c459f87ae578013d81b5df9b92545418e01b883e67eb88ca1ca4dc4";
    private static final String BODY = """
            {"machine":"web","findings":[
            {"severity":"NEEDS_CONSENT","subject":"e1","text":"It is full.","kind":null},
            {"severity":"NEEDS_CONSENT","subject":"e2","text":"It is 6 s late.","kind":"clock"}],"drawn":[],
            "shownSha256":"76dd727dbb4b5f8f25b248197472cf29339129409f81acf637c75c00cef3f644"}""";

    private static final Finding FULL = needsConsent("e1", SampleCode.TEXT, "It is full.");
    private static final Finding LATE =
            needsConsent("e2", SampleCode.TEXT, "It is 6 s late.").withKind("clock");

    private static final DrawnActions NOTHING = (run, given) -> PlanFixtures.NOTHING_DRAWN;

    private final BmcsInMemory kept = new BmcsInMemory();
    private final Plans plans = PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC());
    private final NewPlans approved = new NewPlans(plans, NOTHING, PlanFixtures.DRAINS);
    private final PlanCheck check = PlanFixtures.planCheck(kept, plans, StopPlan.class, () -> HASH, NOTHING);

    @BeforeEach
    void storeThePlan() {
        kept.hold("ovs");
        plans.save(RUN, "ovs", HASH, BODY, "look");
    }

    private static List<PlanChange> changesTo(Finding... now) {
        return PlanChanges.between(
                PlanDocument.parse(BODY).work(StopPlan.class),
                new WholePlan(new StopPlan("web", List.of(now)), List.of()));
    }

    private ShownPlan planAgain() {
        List<ShownFinding> shown = List.of(ShownFinding.of(FULL), ShownFinding.of(LATE));
        PlanView view = new PlanView("stop web", "a test", "olga", "30 min", null, null, List.of(), shown, null, null);
        return approved.save(
                RUN, new StopPlan("web", List.of(FULL, LATE)), new PlanFixtures.Look(StopPlan.class), view);
    }

    @Test
    void canBeApprovedAndCarriedOut() {
        plans.approve(RUN, "olga");

        assertThat(check.requireApproved(RUN, StopPlan.class).findings())
                .hasSize(2)
                .allSatisfy(finding -> {
                    assertThat(finding.code()).isNull();
                    assertThat(finding.values()).isEmpty();
                });
    }

    @Test
    void coversTheSameFindingsWithCodes() {
        Finding later = needsConsent("e2", SampleCode.TEXT, "It is 7 s late.").withKind("clock");

        assertThat(changesTo(FULL, LATE)).isEmpty();
        assertThat(changesTo(FULL, later)).isEmpty();
    }

    @Test
    void aCodeDoesNotWidenAConsent() {
        Finding other = needsConsent("e1", SampleCode.TEXT, "It is empty.");

        assertThat(changesTo(other)).hasSize(1);
        assertThat(FULL.covers(other)).isFalse();
    }

    @Test
    void itsSuccessorStoresCodesAndValuesAndShowsTheCodes() {
        JsonNode view = planAgain().view();

        assertThat(view.at("/findings/0/code").asText()).isEqualTo("sample.text");
        assertThat(plans.find(RUN).orElseThrow().document().findings()).containsExactly(FULL, LATE);
        assertThat(FULL.values()).isEqualTo(Map.of("text", List.of("It is full.")));
    }
}
