package io.quiesce.steps.machines;

import io.quiesce.core.command.Programs;
import io.quiesce.core.command.Script;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The programs that each node needs, as far as the commands of a diagram show it. Pure. */
final class NeededPrograms {

    private final Map<String, Set<String>> byNode = new TreeMap<>();

    private final Map<String, Set<Script>> scripts = new HashMap<>();

    NeededPrograms(List<DrawnAction> actions, RunScope scope) {
        for (DrawnAction action : actions) {
            List<String> nodes = scope.selectedNodes(action.input("nodes"));
            List<String> checkingNodes =
                    action.input("askOn").isEmpty() ? nodes : scope.selectedNodes(action.input("askOn"));
            add(action, "command", nodes);
            add(action, "before", checkingNodes);
            add(action, "after", checkingNodes);
        }
    }

    private void add(DrawnAction action, String input, List<String> nodes) {
        Optional<Script> script = action.script(input);
        Set<String> programs = Programs.calledBy(action.input(input));
        programs.removeIf(RebootSettings::isOfInventory);
        script.ifPresent(one -> {
            String interpreter = one.interpreter().get(0);
            programs.remove(one.name());
            programs.add(interpreter);
            nodes.forEach(node ->
                    scripts.computeIfAbsent(node, _ -> new LinkedHashSet<>()).add(one));
        });
        if (!programs.isEmpty()) {
            nodes.forEach(
                    node -> byNode.computeIfAbsent(node, any -> new TreeSet<>()).addAll(programs));
        }
    }

    Map<String, Set<String>> byNode() {
        return byNode;
    }

    Set<Script> scriptsOn(String node) {
        return scripts.getOrDefault(node, Set.of());
    }

    /** A missing interpreter blocks. Any other program is guessed from the words of a line, so it only gets a note. */
    List<Finding> findings(String node, List<String> missing) {
        List<Finding> findings = new ArrayList<>();
        List<String> guessed = new ArrayList<>();
        for (String program : missing) {
            List<String> users = scriptsOn(node).stream()
                    .filter(script -> script.interpreter().getFirst().equals(program))
                    .map(Script::name)
                    .sorted()
                    .toList();
            if (users.isEmpty()) {
                guessed.add(program);
            } else {
                findings.add(Finding.blocks(node, HostCode.INTERPRETER_MISSING, program, users));
            }
        }
        if (!guessed.isEmpty()) {
            findings.add(Finding.informs(node, HostCode.PROGRAMS_SEEM_MISSING, guessed));
        }
        return findings;
    }
}
