package io.quiesce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.scripted.Fault;
import java.time.Clock;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A new fault of the scripted hosts must join the simulation, or say why not. */
class InjectedFaultsTest {

    private static final Map<Fault, String> NOT_INJECTED = Map.of(
            Fault.PATCH_UPGRADES_STACK, "it blocks the plan, or else fails the download as MIRROR_DOWN does",
            Fault.PENALTY, "it is UNREACHABLE with a longer wait on battery, which NotReadyStoriesIT covers",
            Fault.NO_FORCE_BOOT, "it shows only after a second fault and a forced boot of RabbitMQ",
            Fault.REFUSES_TO_LEAVE, "it shows only if a volume is open at the leave, which the judge forbids");

    @Test
    void eachFaultIsInjectedOrListedWithAReason() {
        Set<Fault> missing = EnumSet.allOf(Fault.class);
        for (Subject subject : Subject.values()) {
            Model model = subject.usualShape().newModel(Clock.systemUTC());
            Case.disturbances(model).forEach(disturbance -> disturbance.fault().ifPresent(missing::remove));
        }

        assertThat(missing).isEqualTo(NOT_INJECTED.keySet());
    }
}
