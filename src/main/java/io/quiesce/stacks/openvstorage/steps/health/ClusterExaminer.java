package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.run.step.StepContext;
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
import io.quiesce.steps.support.RecordPerRun;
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
final class ClusterExaminer {

    private final RecordPerRun<HealthRecord> healthRecords;
    private final BmcVerifier bmcVerifier;
    private final VPoolWrites writes;
    private final RestartScope scope;

    ClusterExaminer(
            RecordPerRun<HealthRecord> healthRecords, BmcVerifier bmcVerifier, VPoolWrites writes, RestartScope scope) {
        this.healthRecords = healthRecords;
        this.bmcVerifier = bmcVerifier;
        this.writes = writes;
        this.scope = scope;
    }

    /**
     * Probes the nodes. Returns empty if it has only taken the first sample of the queues. The caller must then call
     * again, because only a second sample shows whether they grow.
     */
    Optional<ClusterAnswers> probeNodes(Cluster cluster, StepContext context) {
        String runId = context.runId();
        if (healthRecords.find(runId).since().isEmpty()) {
            bmcVerifier.saveIdentities(cluster.name(), context.runner());
        }
        healthRecords.update(runId, record -> record.begunAt(context.now()));
        HealthRecord earlier = healthRecords.find(runId);
        if (earlier.queues().isEmpty()) {
            // take the first sample only on the masters, which usually run the brokers, to save probing the others
            // twice
            List<String> masters =
                    cluster.nodes(OpenVStorage.MASTER).stream().map(Node::name).toList();
            Optional<QueueSample> first = probe(cluster, Target.listOf(cluster.name(), masters), context)
                    .queues();
            if (first.isPresent()) {
                healthRecords.update(runId, record -> record.withQueues(first, context.now()));
                return Optional.empty();
            }
        }
        ClusterAnswers current = probe(cluster, OpenVStorage.targets(cluster), context);
        Instant now = context.now();
        healthRecords.update(runId, record -> record.withQueues(current.queues(), context.now()));
        if (earlier.queues().isEmpty()) {
            return current.queues().isPresent() ? Optional.empty() : Optional.of(current);
        }
        Duration apart = Duration.between(earlier.queuesAt().orElse(now), now);
        return Optional.of(withFirstSample(current, earlier.queues().get(), apart));
    }

    private static ClusterAnswers probe(Cluster cluster, List<Target> nodes, StepContext context) {
        NodeExaminer examiner = new NodeExaminer(context.runner(), context.clock());
        return new ClusterAnswers(
                cluster, context.fanOut().runOnEach(nodes, target -> examiner.probe(target, cluster.vpools())));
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
    Diagnosis diagnose(ClusterAnswers answers, StepContext context) {
        Set<String> oldProblems = scope.oldProblems(context);
        Diagnosis services = Diagnosis.of(answers, oldProblems);
        Diagnosis diagnosis = services.healthy() ? Diagnosis.of(probeVPools(answers, context), oldProblems) : services;
        healthRecords.update(context.runId(), record -> record.withProblems(diagnosis.problems()));
        return diagnosis;
    }

    private ClusterAnswers probeVPools(ClusterAnswers answers, StepContext context) {
        return new ClusterAnswers(
                answers.cluster(),
                answers.nodes(),
                answers.later(),
                answers.apart(),
                writes.probe(context, answers.facts()));
    }
}
