package io.quiesce.run.step;

import static io.quiesce.run.step.Absence.KEPT_ON;
import static io.quiesce.run.step.Absence.LEFT_OUT;
import static io.quiesce.run.step.Absence.LOST;
import static io.quiesce.run.step.Absence.NOT_UP;
import static io.quiesce.run.step.Absence.SKIPPED_AFTER_POWER_OFF;
import static io.quiesce.run.step.Absence.SKIPPED_AT_APPLICATION_START;
import static io.quiesce.run.step.Absence.SKIPPED_AT_APPLICATION_STOP;
import static io.quiesce.run.step.Absence.SKIPPED_AT_FLUSH;
import static io.quiesce.run.step.Absence.SKIPPED_AT_GUEST_STOP;
import static io.quiesce.run.step.Absence.SKIPPED_AT_POWER_OFF;
import static io.quiesce.run.step.Absence.SKIPPED_AT_POWER_ON;
import static io.quiesce.run.step.Absence.SKIPPED_AT_REBOOT;
import static io.quiesce.run.step.Absence.SKIPPED_AT_SHUTDOWN;
import static io.quiesce.run.step.Absence.SKIPPED_AT_SNAPSHOT_DELETION;

import io.quiesce.core.command.NodePresence;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides who takes part in each part of a run. Pure: it is given the stored facts. */
public final class Participants {

    private final Function<Absence, Collection<String>> facts;

    /** @param facts gives the names that are absent for one reason */
    public Participants(Function<Absence, Collection<String>> facts) {
        this.facts = facts;
    }

    /** Returns the names that are absent for any of these reasons, in a new set. */
    public Set<String> absentFor(Absence... reasons) {
        return Stream.of(reasons)
                .flatMap(reason -> facts.apply(reason).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the names that this part of the run skips, in a new set. */
    public Set<String> exemptFrom(RunPart part) {
        Set<String> exempt = switch (part) {
            case COMMANDS -> absentFor(NOT_UP);
            case POWER_ON -> absentFor(SKIPPED_AT_POWER_ON);
            case APPLICATION_START -> absentFor(NOT_UP, SKIPPED_AT_APPLICATION_START);
            case APPLICATION_STOP -> absentFor(SKIPPED_AT_APPLICATION_STOP);
            case REBOOT -> absentFor(SKIPPED_AT_REBOOT);
            case SHUTDOWN -> absentFor(KEPT_ON, SKIPPED_AT_SHUTDOWN);
            case GUEST_STOP -> absentFor(SKIPPED_AT_GUEST_STOP);
            case FLUSH ->
                absentFor(
                        SKIPPED_AT_FLUSH, SKIPPED_AT_SNAPSHOT_DELETION, SKIPPED_AT_POWER_OFF, SKIPPED_AFTER_POWER_OFF);
            // a node that is only kept on must still have its guests stopped and its volumes flushed
            case POWER_OFF_CHECKS ->
                absentFor(
                        SKIPPED_AT_GUEST_STOP,
                        SKIPPED_AT_FLUSH,
                        SKIPPED_AT_SNAPSHOT_DELETION,
                        SKIPPED_AT_POWER_OFF,
                        SKIPPED_AFTER_POWER_OFF,
                        SKIPPED_AT_SHUTDOWN);
            // a skip may name a node whose turn comes later. Its checks are waived, so it must stay on
            case POWER_OFF -> absentFor(KEPT_ON, SKIPPED_AT_POWER_OFF);
            case SINGLE_POWER_OFF -> absentFor(KEPT_ON);
            case CLUSTER_SERVICES -> absentFor(Absence.values());
        };
        exempt.addAll(leftOut());
        return exempt;
    }

    /** Returns the names that are exempt from all work. */
    public Set<String> leftOut() {
        return absentFor(LEFT_OUT, LOST);
    }

    /**
     * Returns the nodes that have missed a part of the drain. They must be probed before a power-off, and drained if
     * they answer again.
     */
    public Set<String> toDrainIfBack() {
        Set<String> nodes = absentFor(LEFT_OUT, LOST, SKIPPED_AT_GUEST_STOP, SKIPPED_AT_FLUSH);
        nodes.removeAll(absentFor(SKIPPED_AT_POWER_OFF));
        return nodes;
    }

    /**
     * Returns the nodes that a restart does not touch: those left out, and those that were down before the shutdown and
     * are still not up.
     *
     * @param downAtShutdown the present state of each node that the shutdown found down
     */
    public Set<String> leftAloneByRestart(Map<String, NodePresence> downAtShutdown) {
        Set<String> nodes = leftOut();
        downAtShutdown.forEach((node, presence) -> {
            if (presence != NodePresence.UP) {
                nodes.add(node);
            }
        });
        return nodes;
    }
}
