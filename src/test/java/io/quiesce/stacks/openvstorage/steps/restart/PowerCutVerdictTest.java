package io.quiesce.stacks.openvstorage.steps.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.remote.power.PowerState;
import io.quiesce.stacks.openvstorage.steps.restart.PowerCutVerdict.AlreadyPowerless;
import io.quiesce.stacks.openvstorage.steps.restart.PowerCutVerdict.MayBeCut;
import io.quiesce.stacks.openvstorage.steps.restart.PowerCutVerdict.NotNow;
import io.quiesce.stacks.openvstorage.steps.restart.PowerCutVerdict.OnlyByHand;
import io.quiesce.steps.support.Sighting;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PowerCutVerdictTest {

    private static final Sighting SILENT = seen(Reason.UNREACHABLE);

    private static Sighting seen(Reason reason) {
        return new Sighting(new NotStarted(reason, "no answer"), Optional.empty());
    }

    @Test
    void aSilentNodeWhosePowerIsOnMayBeCutOff() {
        assertThat(PowerCutVerdict.of(SILENT, Optional.of(new PowerState.On()))).isEqualTo(new MayBeCut());
        assertThat(PowerCutVerdict.of(SILENT, Optional.of(new PowerState.Changing(PowerState.Towards.ON))))
                .isEqualTo(new MayBeCut());
    }

    @Test
    void nothingIsCutWherePowerIsOff() {
        assertThat(PowerCutVerdict.of(SILENT, Optional.of(new PowerState.Off())))
                .isEqualTo(new AlreadyPowerless());
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_WAY", "THROTTLED"})
    void aNodeThatNobodyGetsToMayHaveComeUp(Reason reason) {
        assertThat(PowerCutVerdict.of(seen(reason), Optional.of(new PowerState.On())))
                .isInstanceOf(NotNow.class);
    }

    @Test
    void aPowerControlThatSaysNothingIsAskedAgain() {
        assertThat(PowerCutVerdict.of(SILENT, Optional.of(new PowerState.PowerUnknown("it timed out"))))
                .isEqualTo(new NotNow("its BMC could not be queried: it timed out"));
    }

    @Test
    void withoutAPowerControlAPersonHasToDoIt() {
        assertThat(PowerCutVerdict.of(SILENT, Optional.empty())).isInstanceOf(OnlyByHand.class);
    }
}
