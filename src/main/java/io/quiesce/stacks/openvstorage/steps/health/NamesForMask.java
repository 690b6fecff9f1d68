package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.mask.MaskedNames;
import io.quiesce.record.mask.PersonToMask;
import io.quiesce.record.mask.StackNames;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.BugReportDecision;
import io.quiesce.stacks.openvstorage.health.KnownNames;
import io.quiesce.stacks.openvstorage.health.OpenVStorageNames;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Collects the names to mask in a report. They come from the nodes, from earlier runs and from the user accounts. */
@Component
record NamesForMask(NodeMachines machines, ShutdownRecords shutdowns, Engine engine) implements StackNames {

    /**
     * Users beyond this number are not masked, except for the logins of the people in the run. More names would make
     * the masking pattern slow. No team is this large.
     */
    private static final int MAX_PEOPLE = 1_000;

    @Override
    public Set<String> words() {
        return OpenVStorageNames.WORDS;
    }

    @Override
    public void addFromOutput(String output, MaskedNames names) {
        OpenVStorageNames.addFromOutput(output, names);
    }

    @Override
    public void addFromEarlierRuns(String cluster, MaskedNames names) {
        new TreeSet<>(shutdowns.machineNames(cluster)).forEach(guest -> names.add("vm", guest));
    }

    /**
     * Asks the reachable nodes for their virtual machines. For the other nodes, only earlier runs supply names.
     *
     * @param decisions supply the names of people who decided, because their accounts may have been deleted
     */
    KnownNames collect(
            Cluster cluster, Map<Target, NodeFacts> facts, Collection<BugReportDecision> decisions, Run run) {
        Map<String, String> hosts = new HashMap<>();
        machines.findLastApproved(cluster.name()).forEach((node, machine) -> hosts.put(node, machine.name()));
        return new KnownNames(hosts, machineNames(cluster, facts, run), people(decisions, run));
    }

    private Set<String> machineNames(Cluster cluster, Map<Target, NodeFacts> facts, Run run) {
        Set<String> names = new TreeSet<>(shutdowns.machineNames(cluster.name()));
        List<Target> hypervisors = facts.entrySet().stream()
                .filter(node -> !node.getValue().role().equals(Optional.of(OpenVStorage.BACKEND)))
                .map(Map.Entry::getKey)
                .toList();
        if (!hypervisors.isEmpty()) {
            VirtualMachines libvirt = new VirtualMachines(run.runner());
            Map<Target, Reading<MachineListing>> listings =
                    run.nodes(hypervisors).read(libvirt::list);
            for (Reading<MachineListing> listing : listings.values()) {
                if (listing instanceof Reading.Read<MachineListing> read) {
                    read.value().machines().forEach(machine -> names.add(machine.name()));
                }
            }
        }
        return names;
    }

    private List<PersonToMask> people(Collection<BugReportDecision> decisions, Run run) {
        List<PersonToMask> people = new ArrayList<>();
        engine.identity()
                .createUserQuery()
                .listPage(0, MAX_PEOPLE)
                .forEach(user -> people.add(new PersonToMask(
                        user.getId(),
                        Objects.requireNonNullElse(user.getFirstName(), ""),
                        Objects.requireNonNullElse(user.getLastName(), ""),
                        Objects.requireNonNullElse(user.getEmail(), ""))));
        people.add(PersonToMask.of(run.origin().person()));
        decisions.forEach(decision -> people.add(PersonToMask.of(decision.person())));
        return people;
    }
}
