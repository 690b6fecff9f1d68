package io.quiesce.story.site;

import static io.quiesce.steps.support.StepFailureReason.CANNOT_SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Which runs ask about the hosts that remain, and which of those count as in service, in each stack. */
@Tag(Part.STORIES)
class RemainingHostsStoriesIT extends BatteryStory {

    private static final String CEPH_SERVERS = "mon, osd, optional.mgr, optional.mds, optional.rgw";

    @Autowired
    private OpenChanges changes;

    private static EditedRunbook shutdownOf(String stack, String shipped, String nodes) {
        return new EditedRunbook(stack + "-shutdown")
                .replace("sourceExpression=\"%s\"".formatted(shipped), "sourceExpression=\"%s\"".formatted(nodes));
    }

    @Test
    void theRestartAfterAPowerFailureNamesAHostThatDiesAtItsEnd(@Autowired StoryWire wire) {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        untilUnlocked(report("hosts"));
        ups.reportBack("hosts");

        StoryRun restart = startOn("hosts", "hosts-restart", Map.of());
        wire.connect(hosts.sendingThrough((target, command) -> {
            if (restart.column(
                            "select act_id_ from act_ru_execution where root_proc_inst_id_ = ? and act_id_ is not null")
                    .contains("End_HostsAreBack")) {
                hosts.apps.cutPower("db-2");
            }
            return hosts.run(target, command);
        }));

        restart.approve().endsWithWarningAt("End_HostsAreBack", "db-2 does not answer");
    }

    @ParameterizedTest
    @CsvSource({
        "hosts, hosts-reboot-host, db-1, db-2",
        "ceph, ceph-reboot-host, ce-1, ce-2",
        "ovs, open-vstorage-reboot-node, ovs-e1, ovs-e2"
    })
    void anOpenChangeOfAnotherHostStopsARunUnlessItsApproverHasSeenIt(
            String cluster, String runbook, String node, String other) {
        StoryRun run = startOn(cluster, runbook, Map.of("node", node));
        run.asks(PLAN);
        changes.open("an earlier run", cluster, OpenChange.of(other, OpenChange.DRAWN, "depooled", "depooled"));

        StoryRun.Question refusal = run.approve().asks("Task_ResolveFailure");

        assertThat(refusal.shows("failure").path("text").asText()).contains("cannot spare " + node, other, "depooled");
        refusal.answer("abandon");
        untilUnlocked(run);

        StoryRun next = startOn(cluster, runbook, Map.of("node", node));
        assertThat(next.checkWarnings()).contains(other + " [depooled]");
        untilUnlocked(next.approve());
        assertThat(next.notes()).anyMatch(note -> note.startsWith(node + " has rebooted"));
    }

    @Test
    void theStopOfAServerWarnsOfAnOpenChangeOfAnother() {
        changes.open("an earlier run", "ovs", OpenChange.of("ovs-e2", OpenChange.DRAWN, "depooled", "depooled"));

        StoryRun run = startOn("ovs", "open-vstorage-stop-server", Map.of("node", "ovs-e1"));

        assertThat(run.checkWarnings()).containsExactly("ovs-e2 [depooled]");
    }

    @Test
    void anApplicationThatWasStartedByHandIsNoOpenChange() {
        changes.open("an earlier run", "hosts", OpenChange.of("db-1", OpenChange.APPLICATION, "ledger", "stopped"));

        assertThat(startOn("hosts", "hosts-reboot-host", Map.of("node", "db-2")).checkWarnings())
                .isEmpty();
    }

    @Test
    void aDiagramThatPowersOffSomePlainHostsAsks() throws IOException {
        StoryRun run = startOn("hosts", shutdownOf("hosts", "all", "standby").deploy(engine()), Map.of());
        run.asks(PLAN);
        hosts.apps.cutPower("db-1");

        run.approve().failsAt("Task_ShutDownHosts", "db-2").because(CANNOT_SPARE);

        assertThat(hosts.apps.changes()).isEmpty();
    }

    @Test
    void aDiagramThatPowersOffSomeCephHostsAsksTheScript() throws IOException {
        hosts.ceph.answer("may-stop", 2, "Only 1 of 3 monitors is left.\nobject: quorum");

        StoryRun run =
                startOn("ceph", shutdownOf("ceph", CEPH_SERVERS, "ce-1, ce-2").deploy(engine()), Map.of());

        assertThat(run.checkWarnings()).containsExactly("ceph [quorum]");
        run.asks(PLAN).refuses("operator", "approve");
    }

    @Test
    void aShutdownThatGoesRoleByRoleAndLeavesItsClientOnDoesNotAsk() throws IOException {
        hosts.ceph.answer("may-stop", 2, "No monitor is left.");
        String copy = shutdownOf("ceph", CEPH_SERVERS, "ce-4")
                .call("Call_Hosts", "Monitors", "shut-down-hosts", "nodes", "mon")
                .deploy(engine());

        untilUnlocked(startOn("ceph", copy, Map.of()).approve());

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @Test
    void aCopyThatLeavesOutAHostDoesNotAsk() throws IOException {
        hosts.ceph.answer("may-stop", 2, "No monitor is left.");
        String copy = new EditedRunbook("ceph-shutdown").deploy(engine());

        untilUnlocked(startOn("ceph", copy, Map.of("leaveOut", "ce-4")).approve());

        assertThat(hosts.ceph.off()).containsExactly("ce-1", "ce-2", "ce-3");
    }

    @Test
    void aHostThatWasLeftOutOnBatteryGoesDownUnasked() {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        hosts.apps.fault("db-1", Fault.UNREACHABLE);
        untilUnlocked(report("hosts"));
        assertThat(hosts.apps.off()).containsExactly("db-2");

        hosts.apps.fix("db-1", Fault.UNREACHABLE);
        passUnattended(3);

        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
    }
}
