package io.quiesce.stacks.vxvm.cluster;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * How far the drivers and VCS have come up on one node, and what decides that after a boot.
 *
 * @param hasGab whether GAB is installed
 * @param seedsWith the number of nodes with which GAB seeds; empty if {@code /etc/gabtab} names none
 * @param hasFencing whether I/O fencing starts with the host
 * @param driversOff the settings that keep LLT, GAB or a running I/O fencing from starting or stopping with the host
 * @param engine the state of VCS on the node, or {@link #NO_ENGINE}; empty if VCS is not installed
 * @param isWritable whether the configuration of VCS is open for changes
 * @param clusters the clusters that VCS knows. More than one make a global cluster
 * @param unread why {@code /etc/gabtab} could not be read; usually empty
 */
public record StartState(
        boolean hasGab,
        GabPorts ports,
        OptionalInt seedsWith,
        boolean hasFencing,
        List<String> driversOff,
        String engine,
        boolean isWritable,
        List<String> clusters,
        String unread) {

    public static final String NO_ENGINE = "not running";

    /** Returns the number of nodes in GAB's membership, which is 0 until it has seeded. */
    public int seededNodes() {
        return ports.members().getOrDefault("a", Set.of()).size();
    }

    public boolean awaitsSeeding() {
        return hasGab && seededNodes() == 0;
    }

    public boolean awaitsFencing() {
        return hasFencing && !ports.members().containsKey("b");
    }

    /** Whether VCS could start now, and has not. */
    public boolean lacksEngine() {
        return engine.equals(NO_ENGINE) && !awaitsSeeding() && !awaitsFencing();
    }
}
