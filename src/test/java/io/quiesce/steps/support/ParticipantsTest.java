package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Output;
import io.quiesce.remote.power.PowerState;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.StepCatalogue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Who takes part, by reason and by step. The differences between the rows are deliberate. */
class ParticipantsTest {

    private static final StepCatalogue STEPS = StepCatalogue.ofProduct();

    private static final String NODE = "n1";

    private static Participants absentFor(Absence... reasons) {
        return new Participants(reason -> List.of(reasons).contains(reason) ? List.of(NODE) : List.of());
    }

    private static List<RunPart> exemptions(Participants run) {
        return Stream.of(RunPart.values())
                .filter(part -> run.exemptFrom(part).contains(NODE))
                .toList();
    }

    @Test
    void aNodeWithoutAReasonTakesPartInEverything() {
        assertThat(exemptions(absentFor())).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LEFT_OUT", "LOST"})
    void aNodeThatIsLeftOutIsExemptFromEverythingUntilItAnswers(Absence reason) {
        assertThat(exemptions(absentFor(reason))).containsExactly(RunPart.values());
        assertThat(absentFor(reason).toDrainIfBack()).containsExactly(NODE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    KEPT_ON                      | false | SHUTDOWN POWER_OFF SINGLE_POWER_OFF
    NOT_UP                       | false | COMMANDS APPLICATION_START
    SKIPPED_AT_POWER_ON          | false | POWER_ON
    SKIPPED_AT_APPLICATION_START | false | APPLICATION_START
    SKIPPED_AT_APPLICATION_STOP  | false | APPLICATION_STOP
    SKIPPED_AT_REBOOT            | false | REBOOT
    SKIPPED_AT_SHUTDOWN          | false | SHUTDOWN POWER_OFF_CHECKS
    SKIPPED_AT_GUEST_STOP        | true  | GUEST_STOP POWER_OFF_CHECKS
    SKIPPED_AT_FLUSH             | true  | FLUSH POWER_OFF_CHECKS
    SKIPPED_AT_SNAPSHOT_DELETION | false | FLUSH POWER_OFF_CHECKS
    SKIPPED_AT_POWER_OFF         | false | FLUSH POWER_OFF_CHECKS POWER_OFF
    SKIPPED_AFTER_POWER_OFF      | false | FLUSH POWER_OFF_CHECKS
    SKIPPED_ELSEWHERE            | false | ''
    """)
    void anyOtherReasonExemptsOnlyFromSomeWork(Absence reason, boolean isDrainedIfBack, String works) {
        assertThat(exemptions(absentFor(reason)))
                .map(RunPart::name)
                .containsExactly((works + " CLUSTER_SERVICES").strip().split(" "));
        assertThat(absentFor(reason).toDrainIfBack().contains(NODE)).isEqualTo(isDrainedIfBack);
    }

    @Test
    void aNodeThatAPersonLeavesOnIsNotDrainedAgain() {
        assertThat(absentFor(Absence.SKIPPED_AT_FLUSH, Absence.SKIPPED_AT_POWER_OFF)
                        .toDrainIfBack())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "switchOnHosts, SKIPPED_AT_POWER_ON",
        "waitUntilHostsAnswer, SKIPPED_AT_POWER_ON",
        "startApplications, SKIPPED_AT_APPLICATION_START",
        "haltApplications, SKIPPED_AT_APPLICATION_STOP",
        "patchHosts, SKIPPED_AT_REBOOT",
        "rebootHosts, SKIPPED_AT_REBOOT",
        "shutDownHosts, SKIPPED_AT_SHUTDOWN",
        "waitUntilHostsAreOff, SKIPPED_AT_SHUTDOWN",
        "recordRunningVirtualMachines, SKIPPED_AT_GUEST_STOP",
        "askVirtualMachinesToStop, SKIPPED_AT_GUEST_STOP",
        "sampleVirtualMachines, SKIPPED_AT_GUEST_STOP",
        "destroyVirtualMachines, SKIPPED_AT_GUEST_STOP",
        "beginFlush, SKIPPED_AT_FLUSH",
        "sampleFlush, SKIPPED_AT_FLUSH",
        "deleteSnapshots, SKIPPED_AT_SNAPSHOT_DELETION",
        "powerOffNodes, SKIPPED_AT_POWER_OFF",
        "waitUntilDown, SKIPPED_AFTER_POWER_OFF",
        "runCommand, SKIPPED_ELSEWHERE"
    })
    void aSkipHasOneMeaningAtEachStep(String step, Absence reason) {
        assertThat(STEPS.find(step).orElseThrow().skipMeans()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # SSH   | BMC | shut down | verdict
    REFUSED | off | true      | SHUT_DOWN
    REFUSED |     | true      | SHUT_DOWN
    NO_WAY  |     | true      | PRESUMED_OFF
    REFUSED | on  | true      | MAY_RUN
            |     | true      | MAY_RUN
    REFUSED | off | false     | PROVED_OFF
    REFUSED |     | false     | MAY_RUN
    """)
    void onlyABmcOrOurOwnShutdownShowsThatANodeNoLongerWrites(
            NotStarted.Reason ssh, String bmc, boolean wasShutDown, Sighting.Away verdict) {
        CommandResult probe = ssh == null
                ? new TimedOut(Duration.ZERO, Output.EMPTY, Output.EMPTY, -1)
                : new NotStarted(ssh, "no answer");
        Optional<PowerState> power =
                Optional.ofNullable(bmc).map(word -> word.equals("on") ? new PowerState.On() : new PowerState.Off());

        assertThat(new Sighting(probe, power).judgeAway(wasShutDown)).isEqualTo(verdict);
    }

    @Test
    void aRestartLeavesANodeAloneOnlyWhileItIsOff() {
        Map<String, NodePresence> down = Map.of("off", NodePresence.DOWN, "on", NodePresence.UP);

        assertThat(absentFor().leftAloneByRestart(down)).containsExactly("off");
        assertThat(absentFor(Absence.LEFT_OUT).leftAloneByRestart(Map.of())).containsExactly(NODE);
    }
}
