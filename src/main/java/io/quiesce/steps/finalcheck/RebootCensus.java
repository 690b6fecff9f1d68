package io.quiesce.steps.finalcheck;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.DueReboots;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memory;
import io.quiesce.run.step.Run;
import io.quiesce.steps.power.RebootNeeded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds out in a status run which hosts need a reboot. */
public final class RebootCensus {

    private static final Memo<List<String>> ASKED = Memo.ofNames("hosts with a needed line");

    private static final Memo<List<String>> NEEDED = Memo.ofNames("hosts that need a reboot");
    private static final Memo<List<String>> ANSWERED = Memo.ofNames("hosts that know if they need a reboot");

    private RebootCensus() {}

    static void take(Run run, List<String> answering) {
        Cluster cluster = run.cluster();
        List<String> asked = cluster.nodes().stream()
                .filter(node -> node.reboot().needed().isPresent())
                .map(Node::name)
                .toList();
        if (asked.isEmpty()) {
            return;
        }
        Map<String, Boolean> answers = new TreeMap<>();
        RebootNeeded.probe(
                        run,
                        Target.listOf(
                                cluster.name(),
                                asked.stream().filter(answering::contains).toList()))
                .forEach((target, answer) ->
                        answer.asOptional().ifPresent(need -> answers.put(target.node(), need.isNeeded())));
        run.memory()
                .set(
                        NEEDED,
                        asked.stream()
                                .filter(host -> answers.getOrDefault(host, false))
                                .toList());
        run.memory().set(ANSWERED, List.copyOf(answers.keySet()));
        run.memory().set(ASKED, asked);
    }

    /** Returns empty if the run has asked no host. */
    public static Optional<DueReboots> find(Memory memory) {
        List<String> asked = memory.get(ASKED);
        List<String> answered = memory.get(ANSWERED);
        return asked.isEmpty()
                ? Optional.empty()
                : Optional.of(new DueReboots(
                        memory.get(NEEDED),
                        asked.stream().filter(host -> !answered.contains(host)).toList()));
    }
}
