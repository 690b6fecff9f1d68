package io.quiesce.simulation;

import io.quiesce.simulation.Sequence.Turn;
import io.quiesce.simulation.Sequence.Verb;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.story.scripted.ScriptedVxvm;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Judges each turn of a {@link Sequence} by the state of the model before it, and by the changes that it has made. */
final class SequenceJudge {

    private final World world;
    private final Consumer<Violation> verdicts;
    private final Map<String, List<String>> homes;
    private final Set<String> leftToOwner = new HashSet<>();

    private Map<String, List<String>> placesBefore = Map.of();
    private int changesBefore;
    private boolean mayBeRefused;

    SequenceJudge(World world, Consumer<Violation> verdicts) {
        this.world = world;
        this.verdicts = verdicts;
        this.homes = placesOfFailoverGroups();
    }

    private Map<String, List<String>> placesOfFailoverGroups() {
        return world.model.hosts() instanceof ScriptedVcs vcs
                ? vcs.groups().stream()
                        .filter(group -> !vcs.group(group).isParallel())
                        .collect(Collectors.toMap(group -> group, vcs::nodesOf))
                : Map.of();
    }

    /** Only its owner may start this guest. */
    void leaveToOwner(String guest) {
        leftToOwner.add(guest);
    }

    void begins(Turn turn) {
        placesBefore = placesOfFailoverGroups();
        changesBefore = world.model.hosts().changes().size();
        mayBeRefused = takesNodeOut(turn)
                && world.model.needs(List.of(turn.object())).stream()
                        .anyMatch(hazard -> hazard.excuse() == Hazard.Excuse.NONE);
    }

    private static boolean takesNodeOut(Turn turn) {
        return turn.verb() == Verb.STOP || turn.verb() == Verb.LEAVE;
    }

    /** Whether the current turn takes out a node that the cluster cannot spare. */
    boolean mayBeRefused() {
        return mayBeRefused;
    }

    /** The run offers neither to approve nor to wait. */
    void halted(Turn turn, String question) {
        if (!mayBeRefused) {
            report("a dead end", turn + ": " + question);
        }
    }

    void ended(Turn turn) {
        if (takesNodeOut(turn) && !mayBeRefused && !isOut(turn.object())) {
            report("a stop is refused that the cluster can spare", turn.toString());
        }
        for (String change :
                world.model.hosts().changes().stream().skip(changesBefore).toList()) {
            String[] words = change.split(" ");
            if (words[0].equals("vm-start") && leftToOwner.contains(words[1])) {
                report("a guest is started against the will of its owner", turn + ": " + change);
            }
            if (words[0].matches("switch|online") && isNeedless(turn, words[1], words[2])) {
                report("a needless move of a service group", turn + ": " + change);
            }
        }
    }

    private boolean isOut(String node) {
        return world.model.hosts() instanceof ScriptedVxvm vxvm ? !vxvm.isMember(node) : world.isOff(node);
    }

    /** A group may go home, escape from a node that leaves, or start again where it was. */
    private boolean isNeedless(Turn turn, String group, String target) {
        List<String> before = placesBefore.getOrDefault(group, List.of());
        return !before.isEmpty()
                && !before.contains(target)
                && (turn.verb() == Verb.LEAVE
                        ? !before.contains(turn.object())
                        : !homes.get(group).contains(target));
    }

    /** After the last turn, no further run may be needed. */
    void finished(List<String> flaws) {
        if (!flaws.isEmpty()) {
            report("a sequence does not end as it began", flaws.toString());
        }
    }

    private void report(String kind, String detail) {
        verdicts.accept(new Violation(kind, detail));
    }
}
