package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.step.RunPurpose;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.planning.PlanFixtures;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrawnDisruptionTest {

    private static final DrawnAction STOP_AGAIN = act("Again", "stopAgain");

    private static DrawnAction act(String name, String bean) {
        return PlanFixtures.act(name, bean, Map.of());
    }

    private static DrawnAction repeated(String name, String bean) {
        return PlanFixtures.withProperties(act(name, bean), Map.of("repeatAfterPatch", "true"));
    }

    private static DrawnAction at(Placement placement, String name, String bean) {
        return PlanFixtures.act(name, bean, Map.of(), placement, ScriptFiles.NONE);
    }

    @Test
    void theLastMarkedChangeBeforeTheStepIsRepeated() {
        DrawnAction drain = repeated("Drain", "actByCommand");
        List<DrawnAction> acts = List.of(
                repeated("Earlier", "actByCommand"),
                drain,
                act("Unmarked", "actByCommand"),
                repeated("Check", "runCheck"),
                repeated("Patch", "patchHosts"),
                STOP_AGAIN,
                repeated("Later", "actByCommand"));

        assertThat(DrawnDisruption.repeatedBy(STOP_AGAIN.path(), acts)).contains(drain);
    }

    @Test
    void aChangeIsProvedByTheWaitsThatAlwaysComeBeforeTheNextOne() {
        Placement branch = new Placement(List.of("rack a"), List.of(), List.of(), false, false);
        Placement failure = new Placement(List.of(), List.of(), List.of(), true, true);
        DrawnAction drain = act("Drain", "actByCommand");
        DrawnAction drained = act("Drained", "sampleCommand");
        List<DrawnAction> acts = List.of(
                act("Earlier", "sampleCommand"),
                drain,
                at(failure, "Undo", "actByCommand"),
                at(branch, "Sometimes", "sampleCommand"),
                act("Check", "runCheck"),
                drained,
                act("Patch", "patchHosts"),
                act("Later", "sampleCommand"));

        assertThat(DrawnDisruption.waitsAfter(drain, acts)).containsExactly(drained);
    }

    @Test
    void aWaitLeadsToTheRebootOnlyIfThatAlwaysComesNext() {
        DrawnAction wait = act("Drained", "sampleCommand");
        DrawnAction patch = act("Patch", "patchHosts");
        DrawnAction other = act("Wipe", "actByCommand");
        DrawnAction sometimes =
                at(new Placement(List.of("rack a"), List.of(), List.of(), false, false), "Patch", "patchHosts");

        assertThat(DrawnDisruption.leadsToReboot(wait.path(), List.of(other, wait, patch, STOP_AGAIN)))
                .isTrue();
        assertThat(List.of(List.of(patch, wait), List.of(wait, other, patch), List.of(wait, sometimes)))
                .noneMatch(acts -> DrawnDisruption.leadsToReboot(wait.path(), acts));
    }

    @ParameterizedTest
    @CsvSource({
        "shutDownHosts, true, TAKE_OUT",
        "shutDownHosts, false, SHUT_DOWN",
        "shutDownHosts switchOnHosts, true, REBOOT",
        "rebootHosts, true, REBOOT",
        "switchOnHosts, false, BRING_BACK",
        "actByCommand, true, TAKE_OUT",
        "actByCommand, false, OTHER",
        "runCheck, true, OTHER"
    })
    void thePurposeOfARunFollowsFromItsUsualPath(String beans, boolean hasNodes, RunPurpose purpose) {
        DrawnAction afterFailure =
                at(new Placement(List.of(), List.of(), List.of(), true, true), "Undo", "switchOnHosts");
        Stream<DrawnAction> usual = Stream.of(beans.split(" "))
                .map(bean -> PlanFixtures.withProperties(
                        act(bean, bean), bean.equals("actByCommand") ? Map.of("disrupts", "node") : Map.of()));

        assertThat(DrawnDisruption.purposeOf(
                        Stream.concat(usual, Stream.of(afterFailure)).toList(), hasNodes))
                .isEqualTo(purpose);
    }
}
