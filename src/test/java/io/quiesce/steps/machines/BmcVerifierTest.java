package io.quiesce.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshAccess;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.support.SshLogins;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BmcVerifierTest {

    private static final String CLUSTER = "ovs";
    private static final Target M1 = new Target(CLUSTER, "m1");
    private static final Target E1 = new Target(CLUSTER, "e1");
    private static final List<String> NODES = List.of("m1", "m2", "e1");

    /** Simulates the machines: which are up, which one each BMC belongs to, and the UUIDs they show. */
    private static final class Rack implements CommandRunner {
        private final Map<String, Boolean> serves = new HashMap<>();
        private final Map<String, Boolean> hangs = new HashMap<>();
        private final Map<String, String> bmcs = new HashMap<>();
        private final Map<String, String> ids = new HashMap<>();
        private boolean showsUuids = true;
        private int asked;

        Rack() {
            NODES.forEach(node -> {
                serves.put(node, true);
                bmcs.put(node, node);
                ids.put(node, "id-" + node);
            });
        }

        private static String uuid(String machine) {
            return "9f1c2d3e-4a5b-4c6d-8e7f-%012x".formatted(machine.hashCode());
        }

        void hang(String machine) {
            serves.put(machine, false);
            hangs.put(machine, true);
        }

        private boolean isOn(String machine) {
            return serves.get(machine) || hangs.getOrDefault(machine, false);
        }

        @Override
        public CommandResult run(Target target, Command command) {
            asked++;
            String behind = bmcs.get(target.node());
            return switch (command.line()) {
                case "power state" -> said(isOn(behind) ? "on" : "off");
                case "power uuid" -> said(showsUuids ? uuid(behind) : "");
                default ->
                    serves.get(target.node())
                            ? said(ids.get(target.node()) + "\n" + uuid(target.node()))
                            : new NotStarted(Reason.REFUSED, "closed");
            };
        }

        private static Exited said(String text) {
            return new Exited(0, Output.of(text + "\n"), Output.EMPTY);
        }

        @Override
        public void forget(Target target, String id) {}

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            throw new AssertionError("nothing runs there");
        }
    }

    private final BmcsInMemory kept = new BmcsInMemory();
    private final Rack rack = new Rack();
    private final Run run = RunsInMemory.of("run", rack, RunsInMemory.sources(kept, Clock.systemUTC()));
    private final BmcVerifier own = with("", "https://bmc-");

    private BmcVerifier with(String domain, String bmcs) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        List<Node> nodes = NODES.stream()
                .map(name -> new Node(
                        name,
                        name + domain,
                        22,
                        Set.of(),
                        ssh,
                        Optional.of(new Redfish(
                                URI.create(bmcs + name),
                                "admin",
                                new SecretSource.SecretVariable("BMC"),
                                Optional.empty(),
                                Optional.empty(),
                                RedfishLogin.BASIC))))
                .toList();
        Inventory inventory = new Inventory(List.of(new Cluster(CLUSTER, OpenVStorage.STACK, nodes, List.of())));
        return new BmcVerifier(
                new BmcProbe(kept.controllers(), inventory, new FanOut(Runnable::run, 1)),
                kept.controllers(),
                inventory,
                kept.leases());
    }

    private void exchangeControllers() {
        rack.bmcs.put("m1", "e1");
        rack.bmcs.put("e1", "m1");
    }

    private void goesOffAlone(Target node) {
        own.beforeChange(run, List.of(node));
        rack.serves.put(node.node(), false);
        own.wentOff(run, node);
    }

    private Map<Target, String> notToCut(Target... nodes) {
        return own.powerOffRefusals(List.of(nodes), rack);
    }

    @Test
    void aControllerThatShowedItsNodeMayCutItWhenItHangs() {
        own.beforeShutdown(CLUSTER, rack);
        rack.hang("e1");

        assertThat(notToCut(E1)).isEmpty();
    }

    @Test
    void aHealthCheckIsEnoughToProveItLater() {
        own.saveIdentities(CLUSTER, rack);
        assertThat(rack.asked).isEqualTo(NODES.size());
        rack.hang("e1");

        assertThat(notToCut(E1)).isEmpty();
    }

    @Test
    void aNodeThatNeverAnsweredIsCutOffByHand() {
        rack.hang("e1");

        assertThat(notToCut(E1))
                .containsOnlyKeys(E1)
                .containsValue("the BMC at https://bmc-e1 is not yet verified for this node. Cut the power of e1 by"
                        + " hand, and retry");
    }

    @Test
    void noPowerIsCutThroughTheControllerOfAnother() {
        exchangeControllers();
        own.beforeShutdown(CLUSTER, rack);
        rack.hang("e1");

        assertThat(notToCut(E1).get(E1)).startsWith("the BMC at https://bmc-e1 belongs to m1.");
        assertThat(own.powerOnRefusals(List.of(E1), rack))
                .containsEntry(E1, "the BMC at https://bmc-e1 belongs to m1, so you must power e1 on manually");
    }

    @Test
    void aContradictionElsewhereInTheClusterIsEnough() {
        own.beforeShutdown(CLUSTER, rack);
        rack.hang("e1");
        rack.bmcs.put("m1", "m2");
        rack.bmcs.put("m2", "m1");
        rack.serves.put("m2", false);

        assertThat(notToCut(E1).get(E1))
                .startsWith("Quiesce does not cut its power. ")
                .endsWith(BmcCode.CONTRADICTED.text("m1", "https://bmc-m1", "m2"));
    }

    @Test
    void aNodeThatChangedAloneProvesItsController() {
        rack.showsUuids = false;
        goesOffAlone(M1);
        rack.hangs.put("m1", true);

        assertThat(notToCut(M1)).isEmpty();
        assertThat(with("", "https://moved-").powerOffRefusals(List.of(M1), rack))
                .containsOnlyKeys(M1);
    }

    @Test
    void aNodeThatCameUpAloneProvesItToo() {
        rack.showsUuids = false;
        own.beforeShutdown(CLUSTER, rack);
        rack.serves.put("m1", false);
        own.beforeChange(run, List.of(M1));
        rack.serves.put("m1", true);
        own.cameUp(run, E1);
        own.cameUp(run, M1);

        assertThat(notToCut(M1)).isEmpty();
    }

    @Test
    void aNewNodeAddressVoidsTheProofOfItsController() {
        own.beforeShutdown(CLUSTER, rack);
        NODES.forEach(node -> rack.serves.put(node, false));
        rack.hangs.put("m1", true);

        assertThat(notToCut(M1)).isEmpty();
        assertThat(with(".new", "https://bmc-").powerOffRefusals(List.of(M1), rack))
                .containsOnlyKeys(M1);
    }

    @Test
    void anotherMachineAtTheNodesAddressHasToProveItAnew() {
        rack.showsUuids = false;
        goesOffAlone(M1);
        rack.serves.put("m1", true);
        rack.ids.put("m1", "id-new");

        assertThat(notToCut(M1)).containsOnlyKeys(M1);
    }

    @Test
    void exchangedControllersAreNotProvedWhenBothNodesGoOff() {
        rack.showsUuids = false;
        exchangeControllers();
        own.beforeChange(run, List.of(M1, E1));
        rack.serves.put("m1", false);
        rack.serves.put("e1", false);
        own.wentOff(run, M1);
        own.wentOff(run, E1);

        assertThat(notToCut(M1, E1)).containsOnlyKeys(M1, E1);
    }

    @Test
    void nothingIsProvedWhileAnotherRunMaySwitchNodesToo() {
        rack.showsUuids = false;
        kept.hold(CLUSTER);
        kept.hold("another");
        goesOffAlone(M1);

        assertThat(notToCut(M1)).containsOnlyKeys(M1);
    }

    @Test
    void aProvedControllerCostsNoLookAtTheOtherNodes() {
        own.beforeShutdown(CLUSTER, rack);
        rack.asked = 0;

        goesOffAlone(M1);

        assertThat(rack.asked).isEqualTo(3);
    }

    @Test
    void aPlanNamesTheControllersThatAreNotProved() {
        rack.serves.put("e1", false);

        assertThat(own.beforeRestart(CLUSTER, rack))
                .containsExactly(Finding.informs(CLUSTER, BmcCode.UNPROVED, List.of("e1"), List.of("m1", "m2")));
        rack.serves.put("e1", true);
        assertThat(own.beforeRestart(CLUSTER, rack)).containsExactly(Finding.informs(CLUSTER, BmcCode.ALL_PROVED));
        assertThat(own.beforeShutdown(CLUSTER, rack)).isEmpty();
    }

    @Test
    void swappedControllersBlockARestartAndNeedConsentToShutDown() {
        exchangeControllers();

        assertThat(own.beforeShutdown(CLUSTER, rack))
                .extracting(Finding::subject, Finding::severity)
                .containsExactlyInAnyOrder(
                        tuple("e1", FindingSeverity.NEEDS_CONSENT), tuple("m1", FindingSeverity.NEEDS_CONSENT));
        assertThat(own.beforeRestart(CLUSTER, rack))
                .filteredOn(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .hasSize(2);
        rack.serves.put("e1", false);
        assertThat(own.beforeShutdown(CLUSTER, rack))
                .contains(Finding.blocks("m1", BmcCode.CONTRADICTED, "m1", "https://bmc-m1", "e1"));
    }
}
