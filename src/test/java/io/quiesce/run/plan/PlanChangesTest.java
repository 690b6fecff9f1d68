package io.quiesce.run.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.core.facts.SampleCode;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.planning.PlanFixtures;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanChangesTest {

    private static final PlannedAction STOP = new PlannedAction("e1", "stop the virtual machine web");
    private static final PlannedAction OFF = new PlannedAction("e1", "power off");
    private static final Finding CLOCK =
            needsConsent("e1", HostCode.CLOCK_SKEW, 6).withKind("clock");

    private record Plan(String hash, List<PlannedAction> actions, List<Finding> findings) implements PreflightResult {
        @Override
        public String cluster() {
            return "ovs";
        }
    }

    private static Plan doing(PlannedAction... acts) {
        return new Plan(List.of(acts).toString(), List.of(acts), List.of());
    }

    private static Plan finding(Finding... findings) {
        return new Plan("same", List.of(), List.of(findings));
    }

    private static List<PlanChange> between(Plan agreed, Plan now) {
        return PlanChanges.between(new WholePlan(agreed, List.of()), new WholePlan(now, List.of()));
    }

    private static List<PlanChange> beyond(Plan agreed, Plan now) {
        return PlanChanges.beyond(new WholePlan(agreed, List.of()), new WholePlan(now, List.of()));
    }

    @Test
    void aChildMayDoLessThanWasApprovedButNothingElse() {
        assertThat(beyond(doing(STOP, OFF), doing(OFF))).isEmpty();
        assertThat(beyond(doing(OFF), doing(STOP, OFF)))
                .extracting(PlanChange::what)
                .contains(STOP.what());
        assertThat(beyond(doing(STOP), doing(OFF))).extracting(PlanChange::what).contains(OFF.what());
        assertThat(beyond(doing(OFF), new Plan("another id", List.of(OFF), List.of())))
                .hasSize(1);
        assertThat(beyond(doing(STOP, OFF), new Plan("less", List.of(OFF), List.of(CLOCK))))
                .hasSize(1);
    }

    @Test
    void aChildMayNotLoseARowOfItsDiagram() {
        DrawnRow row = PlanFixtures.row("p/Task", "Sync", List.of("e1"), "all", "sync", "", false, "");

        assertThat(PlanChanges.beyond(
                        new WholePlan(doing(STOP, OFF), List.of(row)), new WholePlan(doing(OFF), List.of())))
                .isNotEmpty();
    }

    @Test
    void equalPlansHaveNoChanges() {
        assertThat(between(doing(STOP, OFF), doing(STOP, OFF))).isEmpty();
        assertThat(between(finding(CLOCK), finding(CLOCK))).isEmpty();
    }

    @Test
    void namesAddedAndDroppedActs() {
        assertThat(between(doing(OFF), doing(STOP, OFF)))
                .containsExactly(new PlanChange("will be done too", "e1", "stop the virtual machine web"));
        assertThat(between(doing(STOP, OFF), doing(OFF)))
                .containsExactly(new PlanChange("will not be done any more", "e1", "stop the virtual machine web"));
    }

    @Test
    void anotherFingerprintIsAChangeAlsoWhereTheRowsAreEqual() {
        Plan agreed = new Plan("machine id 1", List.of(OFF), List.of());
        Plan now = new Plan("machine id 2", List.of(OFF), List.of());

        assertThat(between(agreed, now)).extracting(PlanChange::change).containsExactly("differs");
    }

    @Test
    void aFindingThatNobodyAgreedToIsAChange() {
        assertThat(between(finding(), finding(CLOCK)))
                .containsExactly(new PlanChange("new finding", "e1", CLOCK.text()));
        assertThat(between(finding(), finding(blocks("e1", SampleCode.TEXT, "It is silent."))))
                .hasSize(1);
    }

    @Test
    void theSameFindingOnAnotherNodeIsAnother() {
        assertThat(between(
                        finding(CLOCK),
                        finding(needsConsent("e2", HostCode.CLOCK_SKEW, 6).withKind("clock"))))
                .hasSize(1);
    }

    @Test
    void anAmountThatChangesByItselfIsNoChange() {
        assertThat(between(
                        finding(CLOCK),
                        finding(needsConsent("e1", HostCode.CLOCK_SKEW, 7).withKind("clock"))))
                .isEmpty();
    }

    @Test
    void oneFindingInPlaceOfAnotherIsAChange() {
        assertThat(between(
                        finding(CLOCK),
                        finding(needsConsent("e1", SampleCode.TEXT, "It serves a vPool that is not known."))))
                .hasSize(1);
    }

    @Test
    void aGraverFindingIsAChangeAndAMilderOneIsNot() {
        Finding graver = blocks("e1", HostCode.CLOCK_SKEW, 6).withKind("clock");

        assertThat(between(finding(CLOCK), finding(graver))).hasSize(1);
        assertThat(between(finding(graver), finding(CLOCK))).isEmpty();
    }

    @Test
    void aNewFindingThatOnlyInformsIsNoChange() {
        assertThat(between(finding(), finding(informs("e1", SampleCode.TEXT, "3 volumes are owned here."))))
                .isEmpty();
    }

    @Test
    void aFindingThatNowNeedsConsentIsAChange() {
        assertThat(between(
                        finding(informs("e1", SampleCode.TEXT, "It is silent.")),
                        finding(needsConsent("e1", SampleCode.TEXT, "It is silent."))))
                .hasSize(1);
    }

    @Test
    void aFindingThatIsGoneIsNoChange() {
        assertThat(between(finding(CLOCK), finding())).isEmpty();
    }

    @Test
    void findingsComeFirst() {
        Plan now = new Plan("other", List.of(OFF), List.of(CLOCK));

        assertThat(between(doing(), now))
                .extracting(PlanChange::change)
                .containsExactly("new finding", "will be done too");
    }
}
