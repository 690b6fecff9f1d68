package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.machine;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.toStop;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan.Unflushed;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShutdownPlanTest {

    private final PreflightBuilder preflight = new PreflightBuilder();

    private ShutdownPlan plan() {
        return ShutdownPlan.of(preflight.build(), false);
    }

    private void leads(String... leaders) {
        for (String node : List.of("m1", "m2", "m3")) {
            Map<String, MemberState> all = new TreeMap<>();
            for (int i = 0; i < leaders.length; i++) {
                all.put("db" + i, Fixtures.led(node, leaders[i]));
            }
            preflight.arakoon.put(at(node), read(all));
        }
    }

    @Test
    void putsExtrasBeforeMastersAndTheLeadingMasterLast() {
        assertThat(plan().extras())
                .containsExactly(new NodeToPowerOff("e1", "id-e1"), new NodeToPowerOff("e2", "id-e2"));
        assertThat(plan().masters()).extracting(NodeToPowerOff::node).containsExactly("m2", "m3", "m1");
        assertThat(plan().backends()).isEmpty();
    }

    @Test
    void theMasterThatLeadsMostGoesLast() {
        leads("m2", "m2", "m1");

        assertThat(plan().masters()).extracting(NodeToPowerOff::node).containsExactly("m3", "m1", "m2");
    }

    @Test
    void keepsTheInventorysOrderWhenNobodyLeads() {
        preflight.arakoon.clear();

        assertThat(plan().masters()).extracting(NodeToPowerOff::node).containsExactly("m1", "m2", "m3");
    }

    @Test
    void followsTheRoleThatTheNodeHasNotTheInventorys() {
        preflight.nodes.get("m3").role(OpenVStorage.EXTRA);
        preflight.nodes.get("e1").role(OpenVStorage.MASTER);

        assertThat(plan().extras()).extracting(NodeToPowerOff::node).containsExactly("m3", "e2");
        assertThat(plan().masters()).extracting(NodeToPowerOff::node).containsExactly("m2", "e1", "m1");
    }

    @Test
    void addsBackendsOnlyWhenAsked() {
        assertThat(ShutdownPlan.of(preflight.build(), true).backends())
                .containsExactly(new NodeToPowerOff("b1", "id-b1"), new NodeToPowerOff("b2", "id-b2"));
    }

    @Test
    void recordsMachinesThatRunWithWhatTheRestartNeeds() {
        preflight.machines(
                "e1",
                machine("web", DomainState.RUNNING),
                machine("off", DomainState.SHUT_OFF),
                machine("db", DomainState.PAUSED));
        preflight.machines(
                "m1",
                new VirtualMachine(
                        "a",
                        Optional.empty(),
                        DomainState.RUNNING,
                        false,
                        false,
                        false,
                        Optional.of(List.of()),
                        false));

        assertThat(plan().machines())
                .containsExactly(
                        toStop("m1", "a", "running", false),
                        toStop("e1", "db", "paused", true),
                        toStop("e1", "web", "running", true));
    }

    @Test
    void flushesEachVolumeAtItsOwnerAndNamesTheOthers() {
        preflight.volumes(
                "m1",
                volume("vp1", "b", "vp1id-m1", VolumeState.PRESENT),
                volume("vp1", "a", "vp1id-m1", VolumeState.PRESENT),
                volume("vp1", "t", "vp1id-m1", VolumeState.TEMPLATE),
                volume("vp2", "h", "vp2id-m1", VolumeState.HALTED),
                volume("vp2", "x", "vp2id-e9", VolumeState.NOT_LOCAL));

        assertThat(plan().pools())
                .hasSize(10)
                .startsWith(
                        new PoolToFlush("m1", "vp1", "/conf/vp1.json", "vp1id-m1", List.of("a", "b")),
                        new PoolToFlush("m1", "vp2", "/conf/vp2.json", "vp2id-m1", List.of()));
        assertThat(plan().notFlushed())
                .containsExactly(new Unflushed("vp2/h", "halted"), new Unflushed("vp2/x", "unowned"));
    }

    @Test
    void namesNodesItCannotPlanFor() {
        preflight.readings.put(at("e1"), unreachable());
        preflight.nodes.get("m2").machineId = Optional.empty();

        assertThat(plan().unknown()).containsExactly("m2", "e1");
        assertThat(plan().extras()).extracting(NodeToPowerOff::node).containsExactly("e2");
    }

    @Test
    void anEmptyClusterHasAPlanWithoutMachinesAndVolumes() {
        assertThat(plan().machines()).isEmpty();
        assertThat(plan().pools()).allSatisfy(p -> assertThat(p.volumes()).isEmpty());
        assertThat(plan().unknown()).isEmpty();
    }

    @Test
    void survivesJsonWithTheSameHash() {
        preflight.machines("e1", machine("it's \"odd\" ü", DomainState.RUNNING));
        ShutdownPlan plan = plan();

        ShutdownPlan again = Json.read("the plan", Json.write(plan), ShutdownPlan.class);

        assertThat(again).isEqualTo(plan);
        assertThat(again.hash()).isEqualTo(plan.hash()).matches("[0-9a-f]{64}");
    }

    @Test
    void theSameSurveyGivesTheSameHashAndAnyChangeAnother() {
        String before = plan().hash();
        assertThat(plan().hash()).isEqualTo(before);

        assertThat(ShutdownPlan.of(preflight.build(), true).hash()).isNotEqualTo(before);
        leads("id-m3");
        assertThat(plan().hash()).isNotEqualTo(before);
        preflight.nodes.get("m1").machineId = Optional.of("other");
        assertThat(plan().hash()).isNotEqualTo(before);
    }

    @Test
    void noTwoPlansShareAText() {
        ShutdownPlan one = withExtras(new NodeToPowerOff("a", "b1:c"));
        ShutdownPlan two = withExtras(new NodeToPowerOff("ab", "1:c"));

        assertThat(one.hash()).isNotEqualTo(two.hash());
    }

    private static ShutdownPlan withExtras(NodeToPowerOff entry) {
        return new ShutdownPlan(
                "ovs",
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(entry),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                List.of());
    }

    @Test
    void aPlanForOneServerIsAboutNoOtherNode() {
        preflight
                .machines("e1", machine("web01", DomainState.RUNNING))
                .machines("e2", machine("web02", DomainState.RUNNING));
        preflight.volumes("e1", volume("vp1", "v1", "vp1id-e1", VolumeState.PRESENT));
        preflight.volumes("e2", volume("vp1", "v2", "vp1id-e2", VolumeState.HALTED));

        ShutdownPlan plan = ShutdownPlan.ofNode(preflight.build(), at("e1"));

        assertThat(plan.coversOneNode()).isTrue();
        assertThat(plan.machines()).extracting(MachineToStop::name).containsExactly("web01");
        assertThat(plan.pools()).allSatisfy(pool -> assertThat(pool.node()).isEqualTo("e1"));
        assertThat(plan.notFlushed()).isEmpty();
        assertThat(plan.extras()).containsExactly(new NodeToPowerOff("e1", "id-e1"));
        assertThat(plan.masters()).isEmpty();
        assertThat(plan.backends()).isEmpty();
        assertThat(plan.hash()).isNotEqualTo(plan().hash());
    }

    @Test
    void aBackendNodeIsNeverPoweredOffByAPlanForOneServer() {
        ShutdownPlan plan = ShutdownPlan.ofNode(preflight.build(), at("b1"));

        assertThat(plan.extras()).isEmpty();
        assertThat(plan.masters()).isEmpty();
        assertThat(plan.backends()).isEmpty();
    }
}
