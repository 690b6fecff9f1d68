package io.quiesce.steps;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.Reading;
import io.quiesce.command.Sends;
import io.quiesce.command.Target;
import io.quiesce.hosts.Identity;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.lease.NodeMachine;
import io.quiesce.lease.NodeMachines;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.DiagramFindings;
import io.quiesce.work.ActGuard;
import io.quiesce.work.Assignment;
import io.quiesce.work.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Verifies that the expected machine answers at a node's address: for each plan, and again before a step acts. */
@Sends(value = "cat /etc/machine-id, hostname", source = "systemd 252, machine-id(5); hostname(1)", seen = "252")
@Component
public final class SameMachines implements ActGuard {

    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final String WHO = "uname -n\n" + Identity.READ_ID + "printf '%s\\n' \"$id\"\n";

    private final NodeMachines machines;
    private final Inventory inventory;
    private final DiagramFindings diagrams;

    SameMachines(NodeMachines machines, Inventory inventory, DiagramFindings diagrams) {
        this.diagrams = diagrams;
        this.machines = machines;
        this.inventory = inventory;
    }

    /** Stores the machines that a survey saw. Returns the findings about them and about the run's diagram. */
    public List<Finding> look(String rootId, String cluster, Collection<NodeMachine> seen) {
        machines.keep(rootId, cluster, seen);
        List<String> names = inventory.clusters().stream()
                .flatMap(each -> each.nodes().stream())
                .map(Node::name)
                .toList();
        List<Finding> findings = new ArrayList<>(MachineFindings.of(seen, names, machines.lastApproved(cluster)));
        findings.addAll(diagrams.of(rootId));
        return findings;
    }

    @Override
    public CommandRunner guarded(Assignment assignment, Step step) {
        return guarded(assignment.rootId(), assignment.runner());
    }

    CommandRunner guarded(String rootId, CommandRunner runner) {
        return new Guarded(rootId, runner);
    }

    /** Looks once at each node before the first act on it. */
    private final class Guarded implements CommandRunner {

        private final String rootId;
        private final CommandRunner runner;
        private final Map<Target, Optional<CommandResult>> looked = new ConcurrentHashMap<>();

        Guarded(String rootId, CommandRunner runner) {
            this.rootId = rootId;
            this.runner = runner;
        }

        @Override
        public CommandResult run(Target target, Command command) {
            return command.kind().isAct()
                    ? look(target).orElseGet(() -> runner.run(target, command))
                    : runner.run(target, command);
        }

        @Override
        public void forget(Target target, String id) {
            runner.forget(target, id);
        }

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            return runner.stop(target, idPrefix);
        }

        /** Avoids {@code computeIfAbsent}: a hanging node would hold the map's lock and block other nodes. */
        private Optional<CommandResult> look(Target target) {
            Optional<CommandResult> before = looked.get(target);
            if (before != null) {
                return before;
            }
            Optional<CommandResult> now = obstacle(target);
            looked.put(target, now);
            return now;
        }

        private Optional<CommandResult> obstacle(Target target) {
            NodeMachine meant = machines.of(rootId).get(target.node());
            if (meant == null) {
                return Optional.empty();
            }
            CommandResult result = runner.run(target, Command.read("which-machine", WHO, DEADLINE));
            if (result instanceof NotStarted) {
                return Optional.of(result);
            }
            if (!(result instanceof Exited exited)) {
                return Optional.of(new NotStarted(Reason.BROKEN, Reading.endingText(result)));
            }
            List<String> lines = exited.out().lines();
            String name = lines.isEmpty() ? "" : lines.get(0).strip();
            String id = lines.size() > 1 ? lines.get(1).strip() : "";
            NodeMachine found = new NodeMachine(target.node(), id, name);
            if (MachineFindings.isSame(found, meant)) {
                return Optional.empty();
            }
            String why = "another machine answers at this address: %s, expected %s"
                    .formatted(MachineFindings.description(found), MachineFindings.description(meant));
            return Optional.of(new NotStarted(Reason.WRONG_MACHINE, why));
        }
    }
}
