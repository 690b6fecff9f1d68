package io.quiesce.stacks.vxvm.steps.leave;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GabClosingTest {

    private final Cvm cvm = Cvm.ofFour().left("vx2");
    private final Map<String, Set<Integer>> ports = cvm.node("vx2").ports;

    GabClosingTest() {
        cvm.groups.values().forEach(group -> group.on("vx2", "OFFLINE"));
    }

    private GabClosing next() {
        return GabClosing.next(cvm.look("vx2").orElseThrow());
    }

    @Test
    void stopsVcsAndThenCfs() {
        assertThat(next()).isEqualTo(new GabClosing.StopVcs());

        ports.remove("h");
        assertThat(next()).isEqualTo(new GabClosing.StopCfs());

        ports.remove("f");
        assertThat(next()).isEqualTo(new GabClosing.Closed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"u", "v", "w"})
    void stopsNothingWhileAPortOfCvmIsOpen(String port) {
        ports.put(port, Set.of(2));

        assertThat(next()).isEqualTo(new GabClosing.Wait());
    }

    @Test
    void stopsNothingOnAMember() {
        assertThat(GabClosing.next(cvm.look("vx3").orElseThrow())).isEqualTo(new GabClosing.NotOut());
    }

    @Test
    void waitsForAnEngineThatIsLeavingOrSilent() {
        cvm.systems.put("vx2.lab", "LEAVING");
        assertThat(next()).isEqualTo(new GabClosing.Wait());

        cvm.node("vx2").vcsAnswers = false;
        assertThat(next()).isEqualTo(new GabClosing.Wait());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ONLINE", "PARTIAL"})
    void leavesVcsRunningWhileItHasAGroupOnTheNode(String state) {
        cvm.groups.get("app_sg").on("vx2", state);

        assertThat(next()).isEqualTo(new GabClosing.GroupsNotOffline(List.of("app_sg")));
    }

    @ParameterizedTest
    @CsvSource({
        "Enable, true",
        "DisableClusStop, true",
        "PromptClusStop, true",
        "Disable, false",
        "PromptLocal, false",
        "PromptAlways, false",
        "Unheard, false"
    })
    void heedsEngineShutdown(String value, boolean stops) {
        cvm.engineShutdown = value;

        assertThat(next()).isEqualTo(stops ? new GabClosing.StopVcs() : new GabClosing.StopNotAllowed(value));
    }

    @Test
    void ignoresAGroupThatCannotRunOnTheNode() {
        cvm.groups.get("app_sg").systems.remove("vx2.lab");
        cvm.groups.get("app_sg").states.remove("vx2.lab");

        assertThat(next()).isEqualTo(new GabClosing.StopVcs());
    }
}
