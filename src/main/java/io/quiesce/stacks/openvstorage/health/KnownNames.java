package io.quiesce.stacks.openvstorage.health;

import io.quiesce.record.mask.PersonToMask;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Names to mask that come neither from the inventory nor from the nodes' current answers.
 *
 * @param hosts the host names from earlier runs, by node name; needed for nodes that no longer answer
 * @param machines the names of virtual machines
 * @param people everybody who has a login, or has had one
 */
public record KnownNames(Map<String, String> hosts, Set<String> machines, List<PersonToMask> people) {

    public KnownNames {
        hosts = Map.copyOf(hosts);
        machines = Set.copyOf(machines);
        people = List.copyOf(people);
    }
}
