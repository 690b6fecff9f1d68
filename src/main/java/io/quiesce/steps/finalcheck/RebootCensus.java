package io.quiesce.steps.finalcheck;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.DueReboots;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.power.RebootNeeded;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Finds out in a status run which hosts need a reboot. Thread-safe. */
@Component
public final class RebootCensus {

    /** Keys in {@link RunValues}. Their spaces keep them apart from placeholder names. */
    private static final String ASKED = "hosts with a needed line";

    private static final String NEEDED = "hosts that need a reboot";
    private static final String ANSWERED = "hosts that know if they need a reboot";

    private final RunValues values;

    RebootCensus(RunValues values) {
        this.values = values;
    }

    void take(StepContext context, List<String> answering) {
        Cluster cluster = context.cluster();
        List<String> asked = cluster.nodes().stream()
                .filter(node -> node.reboot().needed().isPresent())
                .map(Node::name)
                .toList();
        if (asked.isEmpty()) {
            return;
        }
        Map<String, Boolean> answers = new TreeMap<>();
        RebootNeeded.probe(
                        context,
                        Target.listOf(
                                cluster.name(),
                                asked.stream().filter(answering::contains).toList()))
                .forEach((target, answer) ->
                        answer.asOptional().ifPresent(need -> answers.put(target.node(), need.isNeeded())));
        values.save(
                context.runId(),
                NEEDED,
                asked.stream().filter(host -> answers.getOrDefault(host, false)).toList());
        values.save(context.runId(), ANSWERED, List.copyOf(answers.keySet()));
        values.save(context.runId(), ASKED, asked);
    }

    /** Returns empty if the run has asked no host. */
    public Optional<DueReboots> findByRun(String runId) {
        List<String> asked = values.find(runId, ASKED);
        List<String> answered = values.find(runId, ANSWERED);
        return asked.isEmpty()
                ? Optional.empty()
                : Optional.of(new DueReboots(
                        values.find(runId, NEEDED),
                        asked.stream().filter(host -> !answered.contains(host)).toList()));
    }
}
