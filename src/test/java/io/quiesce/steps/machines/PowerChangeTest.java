package io.quiesce.steps.machines;

import static io.quiesce.steps.machines.PowerChange.proves;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState;
import io.quiesce.steps.machines.PowerChange.ObservedPower;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PowerChangeTest {

    private static final int NODES = 4;

    /** The true state of a machine. While it goes down, its port is closed but it still has power. */
    private enum Machine {
        SERVES,
        OFF,
        GOES_DOWN
    }

    private static Target node(int number) {
        return new Target("ovs", "n" + number);
    }

    /** @param bmcs for each node, the index of the machine whose BMC the inventory gives it */
    private static Map<String, ObservedPower> look(List<Machine> machines, List<Integer> bmcs) {
        List<BmcObservation> nodes = new ArrayList<>();
        for (int i = 0; i < machines.size(); i++) {
            nodes.add(new BmcObservation(
                    node(i),
                    "n" + i,
                    machines.get(i) == Machine.SERVES ? NodePresence.UP : NodePresence.DOWN,
                    Optional.empty(),
                    "bmc" + bmcs.get(i),
                    Optional.of(new BmcReading(
                            machines.get(bmcs.get(i)) == Machine.OFF ? new PowerState.Off() : new PowerState.On(),
                            Optional.empty())),
                    false));
        }
        return PowerChange.byNode(nodes);
    }

    private static List<List<Integer>> exchanges(List<Integer> begun) {
        if (begun.size() == NODES) {
            return List.of(begun);
        }
        List<List<Integer>> all = new ArrayList<>();
        for (int next = 0; next < NODES; next++) {
            if (!begun.contains(next)) {
                List<Integer> longer = new ArrayList<>(begun);
                longer.add(next);
                all.addAll(exchanges(longer));
            }
        }
        return all;
    }

    private static List<List<Machine>> moments(List<Machine> begun) {
        if (begun.size() == NODES) {
            return List.of(begun);
        }
        List<List<Machine>> all = new ArrayList<>();
        for (Machine next : Machine.values()) {
            List<Machine> longer = new ArrayList<>(begun);
            longer.add(next);
            all.addAll(moments(longer));
        }
        return all;
    }

    @Test
    void neverProvesTheControllerOfAnotherNode() {
        List<List<Machine>> moments = moments(List.of());
        int proved = 0;
        List<String> wrong = new ArrayList<>();
        for (List<Integer> bmcs : exchanges(List.of())) {
            List<Map<String, ObservedPower>> looks =
                    moments.stream().map(moment -> look(moment, bmcs)).toList();
            for (Map<String, ObservedPower> before : looks) {
                for (Map<String, ObservedPower> after : looks) {
                    for (int i = 0; i < NODES; i++) {
                        if (proves(node(i), before, after)) {
                            proved++;
                            if (bmcs.get(i) != i) {
                                wrong.add(node(i) + " with " + bmcs + ": " + before + " " + after);
                            }
                        }
                    }
                }
            }
        }

        assertThat(wrong).isEmpty();
        assertThat(proved).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        // a master goes off while the others serve, and comes up again
        "ON ON OFF, OFF ON OFF, true",
        "OFF ON OFF, ON ON OFF, true",
        // two go off or come up together
        "ON ON ON, OFF OFF ON, false",
        "OFF OFF ON, ON ON ON, false",
        // another has left the network, and may lose its power at any moment
        "ON UNCLEAR ON, OFF OFF ON, false",
        "ON UNCLEAR ON, OFF UNCLEAR ON, false",
        // the node did not change, or its state is unclear
        "ON ON ON, ON ON ON, false",
        "ON ON ON, UNCLEAR ON ON, false",
        "UNCLEAR ON ON, OFF ON ON, false"
    })
    void onlyANodeThatChangesAloneProvesItsController(String before, String after, boolean proved) {
        assertThat(proves(node(0), powers(before), powers(after))).isEqualTo(proved);
    }

    @Test
    void aNodeThatWasNotLookedAtBothTimesLeavesItOpen() {
        assertThat(proves(node(0), powers("ON ON"), powers("OFF ON ON"))).isFalse();
        assertThat(proves(node(0), powers("ON ON ON"), powers("OFF ON"))).isFalse();
        assertThat(proves(node(0), Map.of(), powers("OFF ON"))).isFalse();
    }

    private static Map<String, ObservedPower> powers(String words) {
        Map<String, ObservedPower> powers = new TreeMap<>();
        for (String word : words.split(" ")) {
            powers.put("n" + powers.size(), ObservedPower.valueOf(word));
        }
        return powers;
    }
}
