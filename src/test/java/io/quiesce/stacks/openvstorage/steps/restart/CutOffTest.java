package io.quiesce.stacks.openvstorage.steps.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.remote.power.PowerState;
import io.quiesce.stacks.openvstorage.steps.restart.CutOff.AlreadyPowerless;
import io.quiesce.stacks.openvstorage.steps.restart.CutOff.MayBeCut;
import io.quiesce.stacks.openvstorage.steps.restart.CutOff.NotNow;
import io.quiesce.stacks.openvstorage.steps.restart.CutOff.OnlyByHand;
import io.quiesce.steps.support.Sighting;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CutOffTest {

    private static final Sighting SILENT = seen(Reason.UNREACHABLE);

    private static Sighting seen(Reason reason) {
        return new Sighting(new NotStarted(reason, "no answer"), Optional.empty());
    }

    @Test
    void aSilentNodeWhosePowerIsOnMayBeCutOff() {
        assertThat(CutOff.of(SILENT, Optional.of(new PowerState.On()))).isEqualTo(new MayBeCut());
        assertThat(CutOff.of(SILENT, Optional.of(new PowerState.Changing(PowerState.Towards.ON))))
                .isEqualTo(new MayBeCut());
    }

    @Test
    void nothingIsCutWherePowerIsOff() {
        assertThat(CutOff.of(SILENT, Optional.of(new PowerState.Off()))).isEqualTo(new AlreadyPowerless());
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_WAY", "THROTTLED"})
    void aNodeThatNobodyGetsToMayHaveComeUp(Reason reason) {
        assertThat(CutOff.of(seen(reason), Optional.of(new PowerState.On()))).isInstanceOf(NotNow.class);
    }

    @Test
    void aPowerControlThatSaysNothingIsAskedAgain() {
        assertThat(CutOff.of(SILENT, Optional.of(new PowerState.PowerUnknown("it timed out"))))
                .isEqualTo(new NotNow("its BMC could not be queried: it timed out"));
    }

    @Test
    void withoutAPowerControlAPersonHasToDoIt() {
        assertThat(CutOff.of(SILENT, Optional.empty())).isInstanceOf(OnlyByHand.class);
    }
}
