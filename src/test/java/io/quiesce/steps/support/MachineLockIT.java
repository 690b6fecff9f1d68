package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.MachineLocks;
import io.quiesce.run.lock.NodeBoots;
import io.quiesce.run.lock.NodeBoots.KnownBoot;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.builder.ServiceTaskBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The clusters {@code test-ovs} and {@code test-plain} name the same machines under other addresses. */
@InEngine
@Tag(Part.STORIES)
class MachineLockIT {

    private static final String OVS = "test-ovs";
    private static final String PLAIN = "test-plain";

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps told;

    @Autowired
    ScriptedCommandRunner nodes;

    @Autowired
    ClusterLocks clusterLocks;

    @Autowired
    MachineLocks locks;

    @Autowired
    NodeBoots boots;

    @Autowired
    Plans plans;

    @Autowired
    RuntimeService runtime;

    @Autowired
    JdbcClient jdbc;

    private final List<String> started = new ArrayList<>();

    @AfterEach
    void endTheRuns() {
        nodes.forgetIdentities();
        started.forEach(run -> {
            runtime.deleteProcessInstanceIfExists(run, "the test is over", false, true, false, false);
            clusterLocks.release(run);
        });
    }

    private void isMachine(String node, String name, String id) {
        nodes.when(node, "uname -n.*").prints("%s\n%s\nboot-%1$s\n".formatted(name, id));
        nodes.when(node, ".*section os-id.*")
                .prints("@name 0\n|%s\n@id 0\n|%s\n@boot 0\n|boot-%1$s\n@clock 0\n|%d\n@end 0\n"
                        .formatted(name, id, Instant.now().getEpochSecond()));
        nodes.when(node, ".*section room.*").prints("@missing 0\n@ps 0\n@room 0\n@end 0\n");
    }

    private String start(String cluster, String leaveOut, UnaryOperator<ServiceTaskBuilder> step) {
        String script = "locks " + cluster;
        Map<String, String> settings = Map.of("drainLimit", "PT1M", LeaveOut.SETTING, leaveOut);
        told.tellDelegate(script, execution -> {
            clusterLocks.findByCluster(cluster).map(ClusterLock::runId).ifPresent(clusterLocks::release);
            clusterLocks.take(new ClusterLock(
                    cluster, execution.getProcessInstanceId(), "locks", "anna", "a test", settings, Instant.now()));
        });
        ServiceTaskBuilder task = Bpmn.createExecutableProcess("locks")
                .startEvent()
                .serviceTask("Task_Hold")
                .camundaDelegateExpression("${delegateAsTold}")
                .serviceTask("Task_Step")
                .camundaAsyncBefore();
        String run = runs.start(
                step.apply(task)
                        .boundaryEvent("Failed")
                        .error(Failure.CODE)
                        .userTask("Task_Failed")
                        .moveToActivity("Task_Step")
                        .userTask("Task_After")
                        .done(),
                script);
        started.add(run);
        return run;
    }

    private String survey(String cluster, String leaveOut) {
        String run = start(cluster, leaveOut, task -> task.camundaDelegateExpression("${surveyHosts}"));
        runs.awaitTask(run, "Task_After");
        return run;
    }

    private String command(String cluster, String node, String line, String acts) {
        nodes.when(line).prints("");
        return start(
                cluster,
                "",
                task -> task.camundaDelegateExpression("${runCommand}")
                        .camundaInputParameter("nodes", node)
                        .camundaInputParameter("command", line)
                        .camundaInputParameter("acts", acts));
    }

    private String idle(String cluster, String node) {
        String run = command(cluster, node, "uptime --locks", "no");
        runs.awaitTask(run, "Task_After");
        return run;
    }

    private List<Finding> blocking(String run) {
        return plans.find(run).orElseThrow().document().findings().stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .toList();
    }

    private static SeenMachine seen(String node, String name, String id) {
        return new SeenMachine(new NodeMachine(node, id, name), "boot-" + name);
    }

    @Test
    void theSecondPlanForTheSameMachinesIsBlockedWhateverIsLeftOut() {
        isMachine("p1", "db-1", "id-1");
        isMachine("p2", "db-2", "id-2");
        isMachine("n1", "db-1", "id-1");
        isMachine("n2", "db-2", "id-2");
        isMachine("n3", "db-3", "id-3");

        String first = survey(PLAIN, "p2");
        String second = survey(OVS, "n1");

        assertThat(blocking(first)).isEmpty();
        assertThat(blocking(second))
                .allSatisfy(finding -> {
                    assertThat(finding.code()).isEqualTo(IdentityCode.LOCKED_BY_OTHER_RUN.id());
                    assertThat(finding.values().get("holder"))
                            .singleElement()
                            .asString()
                            .contains(PLAIN, first);
                })
                .extracting(Finding::subject)
                .containsExactly("n1", "n2");
        assertThat(locks.take(first, List.of(seen("p3", "db-3", "id-3"))))
                .as("a blocked run holds no machine")
                .isEmpty();
    }

    @Test
    void aRunbookWithoutPreflightChecksLocksAMachineWithItsFirstChange() {
        isMachine("p1", "db-1", "id-1");
        isMachine("n1", "db-1", "id-1");
        String first = command(PLAIN, "p1", "touch first-run", "yes");
        runs.awaitTask(first, "Task_After");

        String second = command(OVS, "n1", "touch second-run", "yes");

        runs.awaitTask(second, "Task_Failed");
        assertThat(runtime.getVariable(second, "failure")).asString().contains("db-1 (id-1)", first);
        assertThat(nodes.lines()).noneMatch(line -> line.contains("touch second-run"));
    }

    @Test
    void clonesShareAnIdButNoLockAndAMachineWithoutAnIdIsKnownByItsBoot() {
        String first = idle(PLAIN, "p1");
        String second = idle(OVS, "n1");
        locks.take(first, List.of(seen("p1", "db-1", "cloned"), seen("p2", "old", "")));

        assertThat(locks.take(second, List.of(seen("n1", "db-2", "cloned")))).isEmpty();
        assertThat(locks.take(second, List.of(seen("n2", "old", "")))).containsOnlyKeys("n2");
    }

    @Test
    void machinesAndBootsGoWithTheLeaseAndStayWhileAnEffectIsUnknown() {
        String first = idle(PLAIN, "p1");
        String second = idle(OVS, "n1");
        List<SeenMachine> machine = List.of(seen("n1", "db-1", "id-1"));
        locks.take(first, machine);
        boots.saveIfAbsent(first, machine.get(0));
        boots.saveIfAbsent(first, seen("n1", "later", "id-1"));

        clusterLocks.keepAsEffectUnknown(first);
        assertThat(locks.take(second, machine)).containsOnlyKeys("n1");
        boots.setRebootRequested(first, "n1", true);
        assertThat(boots.find(first, "n1")).contains(new KnownBoot("boot-db-1", true));
        assertThat(boots.findNodes(first, false)).isEmpty();
        assertThat(boots.findNodes(first, true)).containsExactly("n1");

        clusterLocks.release(first);
        assertThat(locks.take(second, machine)).isEmpty();
        assertThat(boots.find(first, "n1")).isEmpty();
    }

    @Test
    void aLeaseWhoseRunIsGoneHoldsNoMachine() {
        String run = idle(OVS, "n1");
        clusterLocks.findByCluster(PLAIN).map(ClusterLock::runId).ifPresent(clusterLocks::release);
        clusterLocks.take(new ClusterLock(PLAIN, "gone", "locks", "anna", "a test", Map.of(), Instant.now()));
        started.add("gone");
        locks.take("gone", List.of(seen("p1", "db-1", "id-1")));

        assertThat(locks.take(run, List.of(seen("n1", "db-1", "id-1")))).isEmpty();
    }

    @Test
    void ofTwoRunsThatRaceExactlyOneGetsAllMachines() throws Exception {
        String first = idle(PLAIN, "p1");
        String second = idle(OVS, "n1");
        SeenMachine one = seen("a", "db-1", "id-1");
        SeenMachine other = seen("b", "db-2", "id-2");
        CyclicBarrier together = new CyclicBarrier(2);
        Callable<Boolean> forwards = () ->
                together.await() >= 0 && locks.take(first, List.of(one, other)).isEmpty();
        Callable<Boolean> backwards = () ->
                together.await() >= 0 && locks.take(second, List.of(other, one)).isEmpty();
        ExecutorService engines = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < 20; round++) {
                jdbc.sql("delete from machine_lock").update();
                List<Future<Boolean>> won = engines.invokeAll(List.of(forwards, backwards));

                assertThat(List.of(won.get(0).get(), won.get(1).get())).containsExactlyInAnyOrder(true, false);
            }
        } finally {
            engines.shutdownNow();
        }
    }
}
