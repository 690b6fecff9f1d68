package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes under VCS are patched and rebooted under one approval, with real shells and connections. */
@Tag(Part.LAB)
class VxRollingRebootIT extends VxScenarioIT {

    private static final List<String> OF_A_TURN = List.of(
            "left cluster",
            "engine stopped",
            "cfs stopped",
            "kernel installed",
            "reboot requested",
            "node on",
            "joined cluster");

    @Test
    void eachNodeClosesItsPortsBeforeItsRebootAndTheMasterGoesLast() {
        Run run = start(
                "vxvm-rolling-reboot",
                Map.of(
                        "cluster",
                        cluster(),
                        "reason",
                        "patch day",
                        "onlyNodes",
                        "vx-1, vx-3",
                        "patch",
                        true,
                        "onlyIfNeeded",
                        true));
        run.approve();

        assertEnd(run, "End_NodesAreRebooted");
        assertThat(hosts.effects().stream()
                        .filter(effect -> OF_A_TURN.contains(effect.effect()))
                        .map(effect -> effect.node() + " " + effect.effect()))
                .containsExactlyElementsOf(
                        Stream.concat(turn("vx-3"), turn("vx-1")).toList());
        assertThat(hosts.effects("resync begun")).isEmpty();
        assertThat(hosts.effects("forced unmount")).isEmpty();
        assertThat(byHand("vx-3", "uname -r; hagrp -state oradb -sys vx-3"))
                .isEqualTo("4.18.0-372.10.1.el8.x86_64\nONLINE\n");
        assertThat(byHand("vx-1", "fsclustadm -v showprimary /oradata")).isEqualTo("vx-1\n");
    }

    private static Stream<String> turn(String node) {
        return OF_A_TURN.stream().map(effect -> node + " " + effect);
    }
}
