package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.Diagnosis;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.RestartScope;
import io.quiesce.stacks.openvstorage.steps.state.VPoolWrites;
import io.quiesce.steps.machines.BmcVerifier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Examines the services and vPools of all nodes in parallel, and keeps the run's {@link HealthRecord}. */
@Component
record ClusterExaminer(BmcVerifier bmcVerifier, RestartScope scope) {

    /**
     * Probes the nodes. Returns empty if it has only taken the first sample of the queues. The caller must then call
     * again, because only a second sample shows whether they grow.
     */
    Optional<ClusterAnswers> probeNodes(Cluster cluster, Run run) {
        if (run.memory().get(HealthRecord.MEMO).since().isEmpty()) {
            bmcVerifier.saveIdentities(cluster.name(), run.runner());
        }
        run.memory().change(HealthRecord.MEMO, record -> record.begunAt(run.now()));
        HealthRecord earlier = run.memory().get(HealthRecord.MEMO);
        if (earlier.queues().isEmpty()) {
            // take the first sample only on the masters, which usually run the brokers, to save probing the others
            // twice
            List<String> masters =
                    cluster.nodes(OpenVStorage.MASTER).stream().map(Node::name).toList();
            Optional<QueueSample> first =
                    probe(cluster, Target.listOf(cluster.name(), masters), run).queues();
            if (first.isPresent()) {
                run.memory().change(HealthRecord.MEMO, record -> record.withQueues(first, run.now()));
                return Optional.empty();
            }
        }
        ClusterAnswers current = probe(cluster, OpenVStorage.targets(cluster), run);
        Instant now = run.now();
        run.memory().change(HealthRecord.MEMO, record -> record.withQueues(current.queues(), run.now()));
        if (earlier.queues().isEmpty()) {
            return current.queues().isPresent() ? Optional.empty() : Optional.of(current);
        }
        Duration apart = Duration.between(earlier.queuesAt().orElse(now), now);
        return Optional.of(withFirstSample(current, earlier.queues().get(), apart));
    }

    private static ClusterAnswers probe(Cluster cluster, List<Target> nodes, Run run) {
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        return new ClusterAnswers(cluster, run.nodes(nodes).ask(target -> examiner.probe(target, cluster.vpools())));
    }

    /** Returns the answers with {@code first} as the first sample of the queues, and the current one as the second. */
    private static ClusterAnswers withFirstSample(ClusterAnswers current, QueueSample first, Duration apart) {
        Map<Target, NodeAnswers> nodes = new TreeMap<>();
        current.nodes().forEach((target, node) -> {
            Optional<Reading<QueueSample>> queues = node.queues().map(reading -> reading.map(second -> first));
            nodes.put(target, new NodeAnswers(node.basics(), queues, node.rabbit(), node.arakoon(), node.volumes()));
        });
        return new ClusterAnswers(current.cluster(), nodes, current.queues(), apart, Map.of());
    }

    /**
     * Stores the problems in the health record. Tests the vPools with a write, but only when everything else is
     * healthy, because the probe volume needs all services.
     */
    Diagnosis diagnose(ClusterAnswers answers, Run run) {
        Set<String> oldProblems = scope.oldProblems(run);
        Diagnosis services = Diagnosis.of(answers, oldProblems);
        Diagnosis diagnosis = services.healthy() ? Diagnosis.of(probeVPools(answers, run), oldProblems) : services;
        run.memory().change(HealthRecord.MEMO, record -> record.withProblems(diagnosis.problems()));
        return diagnosis;
    }

    private ClusterAnswers probeVPools(ClusterAnswers answers, Run run) {
        return new ClusterAnswers(
                answers.cluster(),
                answers.nodes(),
                answers.later(),
                answers.apart(),
                VPoolWrites.probe(run, answers.facts()));
    }
}
