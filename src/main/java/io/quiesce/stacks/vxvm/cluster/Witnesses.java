package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.Naming;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The members that can confirm a leave or a join, and the reasons why the other nodes cannot.
 *
 * @param trusted the members whose view can be trusted, sorted by name
 * @param distrustReasons the reason for each other node, as a clause
 */
public record Witnesses(List<Witness> trusted, List<String> distrustReasons) {

    /** The number of members that must agree, unless the cluster has fewer. */
    public static final int NEEDED = 2;

    public static Witnesses of(Map<String, Reading<Member>> nodes) {
        List<Witness> trusted = new ArrayList<>();
        List<String> distrustReasons = new ArrayList<>();
        new TreeMap<>(nodes).forEach((name, reading) -> {
            if (reading instanceof NotRead<Member> failed) {
                distrustReasons.add(name + " could not be read: " + failed.why());
            } else {
                Witness witness = new Witness(name, reading.orElseThrow());
                witness.reasonToDistrust().ifPresentOrElse(distrustReasons::add, () -> trusted.add(witness));
            }
        });
        return new Witnesses(List.copyOf(trusted), List.copyOf(distrustReasons));
    }

    /** Whether there are enough fit witnesses, given the number of other members. */
    public boolean suffice(int members) {
        return trusted.size() >= needed(members);
    }

    private static int needed(int members) {
        return Math.clamp(members, 1, NEEDED);
    }

    /** Describes how many of the required witnesses are fit, and why the others are not. */
    public String shortfall(int members) {
        String heard = "%d of the %d required members can confirm it".formatted(trusted.size(), needed(members));
        return distrustReasons.isEmpty() ? heard : heard + ": " + String.join("; ", distrustReasons);
    }

    /** Returns the names of the matching witnesses, then the singular or plural verb; empty if none matches. */
    public Optional<String> subjectAndVerb(Predicate<Witness> matches, String ofOne, String ofMany) {
        List<String> names = Witness.names(trusted, matches);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", names) + " " + Naming.verb(names.size(), ofOne, ofMany));
    }

    public String names() {
        return trusted.stream().map(Witness::name).collect(Collectors.joining(", "));
    }

    /** Describes the first reconfiguration that a witness sees; empty if the cluster is quiet. */
    public Optional<String> describeReconfiguration() {
        for (Witness witness : trusted) {
            Optional<String> unrest = witness.describeReconfiguration();
            if (unrest.isPresent()) {
                return Optional.of(witness.name() + " says that " + unrest.get());
            }
        }
        return Optional.empty();
    }

    /** Describes how the witnesses contradict each other or themselves about the members; empty if they agree. */
    public static Optional<String> disagreement(Collection<Witness> witnesses) {
        for (Witness witness : witnesses) {
            Set<Integer> strangers = witness.unmappedMemberIds();
            if (!strangers.isEmpty()) {
                return Optional.of("%s counts a member that its node map does not list as joined (%s)"
                        .formatted(witness.name(), witness.hosts(strangers)));
            }
        }
        Map<String, String> members = new TreeMap<>();
        witnesses.forEach(witness -> members.put(
                witness.name(), witness.hosts(witness.view().membership().members())));
        return new TreeSet<>(members.values()).size() < 2
                ? Optional.empty()
                : Optional.of(members.entrySet().stream()
                        .map(entry -> entry.getKey() + " counts " + entry.getValue())
                        .collect(Collectors.joining("; ")));
    }
}
