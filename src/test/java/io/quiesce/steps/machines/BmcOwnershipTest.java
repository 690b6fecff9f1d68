package io.quiesce.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.SystemUuid;
import io.quiesce.steps.machines.BmcOwnership.Contradicted;
import io.quiesce.steps.machines.BmcOwnership.OfAnother;
import io.quiesce.steps.machines.BmcOwnership.Own;
import io.quiesce.steps.machines.BmcOwnership.Unproved;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BmcOwnershipTest {

    private static final List<String> NODES = List.of("m1", "m2", "m3", "e1", "e2", "b1");

    /** One node, its BMC, and what is known of both. */
    private static final class Pair {
        private final String node;
        private String machine;
        private NodePresence presence = NodePresence.UP;
        private Optional<SystemUuid> system;
        private String bmc;
        private PowerState power = new PowerState.On();
        private Optional<SystemUuid> shown;
        private boolean changed;

        /** A node with its own BMC. Both show the same UUID. */
        Pair(String node) {
            this.node = node;
            this.machine = node + ":22";
            this.system = uuid(node);
            this.bmc = "bmc-" + node;
            this.shown = uuid(node);
        }

        Pair controllerOf(String other) {
            bmc = "bmc-" + other;
            shown = uuid(other);
            return this;
        }

        Pair shows(Optional<SystemUuid> other) {
            shown = other;
            return this;
        }

        Pair systemShows(Optional<SystemUuid> other) {
            system = other;
            return this;
        }

        Pair says(PowerState state) {
            power = state;
            return this;
        }

        Pair isSilent() {
            presence = NodePresence.DOWN;
            return this;
        }

        Pair at(String address) {
            machine = address;
            return this;
        }

        Pair changedWithIt() {
            changed = true;
            return this;
        }

        BmcObservation seen() {
            return new BmcObservation(
                    target(node), machine, presence, system, bmc, Optional.of(new BmcReading(power, shown)), changed);
        }
    }

    private static Target target(String node) {
        return new Target("ovs", node);
    }

    private static Optional<SystemUuid> uuid(String node) {
        return SystemUuid.findIn("9f1c2d3e-4a5b-4c6d-8e7f-%012x".formatted(node.hashCode()));
    }

    private static BmcOwnership of(Pair first, Pair... others) {
        List<BmcObservation> all = new ArrayList<>(List.of(first.seen()));
        for (Pair other : others) {
            all.add(other.seen());
        }
        return BmcOwnership.determineAll(all).get(target(first.node));
    }

    @Test
    void everyControllerThatShowsItsNodeIsProved() {
        List<BmcObservation> all =
                NODES.stream().map(node -> new Pair(node).seen()).toList();

        assertThat(BmcOwnership.determineAll(all).values())
                .hasSize(NODES.size())
                .containsOnly(new Own());
    }

    @Test
    void everyPairOfExchangedControllersIsFoundOnBothNodes() {
        int pairs = 0;
        for (String one : NODES) {
            for (String other : NODES) {
                if (!one.equals(other)) {
                    pairs++;
                    Map<String, String> swapped = Map.of(one, other, other, one);
                    List<BmcObservation> all = NODES.stream()
                            .map(node -> new Pair(node).controllerOf(swapped.getOrDefault(node, node)))
                            .map(Pair::seen)
                            .toList();

                    var found = BmcOwnership.determineAll(all);

                    assertThat(found.get(target(one))).isEqualTo(new OfAnother(target(other)));
                    assertThat(found.get(target(other))).isEqualTo(new OfAnother(target(one)));
                    assertThat(Collections.frequency(found.values(), new Own())).isEqualTo(NODES.size() - 2);
                }
            }
        }
        assertThat(pairs).isEqualTo(30);
    }

    /** Two BMCs are swapped, neither shows a UUID, and one of the two nodes is off. */
    @Test
    void everyPairOfExchangedControllersWithoutUuidsContradictsItself() {
        for (String one : NODES) {
            for (String other : NODES) {
                if (!one.equals(other)) {
                    Pair serves = new Pair(one)
                            .controllerOf(other)
                            .shows(Optional.empty())
                            .says(new PowerState.Off());
                    Pair isOff = new Pair(other)
                            .controllerOf(one)
                            .shows(Optional.empty())
                            .isSilent();

                    assertThat(of(serves, isOff)).isEqualTo(new Contradicted(Optional.empty()));
                    assertThat(of(isOff, serves)).isEqualTo(new Unproved());
                }
            }
        }
    }

    @Test
    void aContradictionOutweighsEveryProof() {
        assertThat(of(new Pair("m1").changedWithIt().says(new PowerState.Off())))
                .isEqualTo(new Contradicted(Optional.empty()));
        assertThat(of(
                        new Pair("m1").controllerOf("e1").says(new PowerState.Off()),
                        new Pair("e1").controllerOf("m1").isSilent()))
                .isEqualTo(new Contradicted(Optional.of(target("e1"))));
    }

    @Test
    void aSilentNodeWhoseControllerSaysOnIsNoContradiction() {
        assertThat(of(new Pair("m1").isSilent())).isEqualTo(new Own());
        assertThat(of(new Pair("m1").isSilent().shows(Optional.empty()))).isEqualTo(new Unproved());
    }

    @Test
    void anotherUuidIsNoProofAndNoContradiction() {
        // over IPMI, many boards show the UUID of the BMC itself
        assertThat(of(new Pair("m1").shows(uuid("the controller")))).isEqualTo(new Unproved());
        assertThat(of(new Pair("m1").shows(uuid("the controller")).changedWithIt()))
                .isEqualTo(new Own());
    }

    @Test
    void aUuidOfTwoMachinesProvesNothing() {
        Pair same = new Pair("m2").systemShows(uuid("m1")).shows(Optional.empty());

        assertThat(of(new Pair("m1"), same)).isEqualTo(new Unproved());
        assertThat(of(new Pair("m3").controllerOf("m1"), new Pair("m1").shows(Optional.empty()), same))
                .isEqualTo(new Unproved());
    }

    @Test
    void aUuidOfTwoControllersProvesNothing() {
        assertThat(of(new Pair("m1"), new Pair("m2").shows(uuid("m1")))).isEqualTo(new Unproved());
    }

    @Test
    void oneControllerForTwoNodesBelongsToTheOneThatItShows() {
        Pair wrong = new Pair("m2").controllerOf("m1");

        assertThat(of(new Pair("m1"), wrong)).isEqualTo(new Own());
        assertThat(of(wrong, new Pair("m1"))).isEqualTo(new OfAnother(target("m1")));
    }

    @Test
    void aMachineInTwoClustersIsOne() {
        Pair twin = new Pair("vx1").at("m1:22").systemShows(uuid("m1")).controllerOf("m1");

        assertThat(of(new Pair("m1"), twin)).isEqualTo(new Own());
        assertThat(of(twin, new Pair("m1"))).isEqualTo(new Own());
    }

    @Test
    void theUuidOfAnotherOutweighsAChangeThatWasSeen() {
        assertThat(of(new Pair("m1").controllerOf("e1").changedWithIt(), new Pair("e1").controllerOf("m1")))
                .isEqualTo(new OfAnother(target("e1")));
    }

    @Test
    void aNodeWithoutControllerHasNone() {
        Pair none = new Pair("m1");
        none.bmc = "";

        assertThat(BmcOwnership.determineAll(List.of(none.seen()))).isEmpty();
    }
}
