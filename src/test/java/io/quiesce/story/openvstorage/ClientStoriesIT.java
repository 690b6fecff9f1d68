package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs other than guests use the volumes of Open vStorage, such as an iSCSI target. */
@Tag(Part.STORIES)
class ClientStoriesIT extends Story<ScriptedOpenVStorage> {
    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String STOP = "open-vstorage-stop-server";
    private static final String POWER_OFF = "Task_PowerOffNodes";
    private static final String IS_OFF = "End_EnvironmentIsOff";
    private static final String LOCAL = "127.0.0.1";
    private static final String OUTSIDE = "198.51.100.7";

    ClientStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHUTDOWN, STOP})
    void thePlanNamesAClientOnANodeWithoutGuests(String runbook) {
        hosts.connectClient("ovs-m3", LOCAL);
        hosts.connectClient("ovs-e1", LOCAL);

        StoryRun run = start(runbook, runbook.equals(STOP) ? Map.of("node", "ovs-m3") : Map.of());

        assertThat(run.asks("Task_ApprovePlan").shows("planView").findValuesAsText("text"))
                .filteredOn(text -> text.contains("none of its virtual machines"))
                .singleElement()
                .asString()
                .contains("vpool1/ovs-m3");
        hosts.disconnectClient("ovs-e1");
        run.approve().endsAt(runbook.equals(STOP) ? "End_ServerIsOff" : IS_OFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCAL, OUTSIDE})
    void aClientThatConnectsAfterThePlanHoldsUpTheFirstPowerOff(String address) {
        StoryRun run = start(SHUTDOWN);
        run.asks("Task_ApprovePlan");
        hosts.connectClient("ovs-m3", address);

        StoryRun.Question first = run.approve().failsAt(POWER_OFF);

        assertThat(first.shows("failure").toString()).contains("vpool1/ovs-m3");
        hosts.connectClient("ovs-m2", "198.51.100.8");
        first.answer("retry");
        StoryRun.Question second = run.failsAt(POWER_OFF);
        assertThat(second.shows("failure").toString()).contains("198.51.100.8").doesNotContain("vpool1/ovs-m3");
        assertThat(hosts.off()).isEmpty();
        hosts.writes.write("ovs-m2");
        hosts.disconnectClient("ovs-m2");
        second.answer("retry");
        run.endsAt(IS_OFF);
        assertThat(hosts.writes.isUnflushed("ovs-m2")).isFalse();
    }

    @Test
    void aNodeStaysOnWhileANewClientUsesIt() {
        StoryRun run = start(STOP, Map.of("node", "ovs-e2"));
        run.asks("Task_ApprovePlan");
        hosts.connectClient("ovs-e2", OUTSIDE);

        StoryRun.Question failure = run.approve().failsAt(POWER_OFF, "ovs-e2");

        assertThat(failure.shows("failure").toString()).contains(OUTSIDE);
        hosts.writes.write("ovs-e2");
        hosts.disconnectClient("ovs-e2");
        failure.answer("retry");
        run.endsAt("End_ServerIsOff");
        assertThat(hosts.writes.isUnflushed("ovs-e2")).isFalse();
    }
}
