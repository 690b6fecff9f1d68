package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.Plans;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.stacks.openvstorage.node.Broker;
import io.quiesce.stacks.openvstorage.node.BrokerProbe;
import io.quiesce.stacks.openvstorage.node.ForcedBoot;
import io.quiesce.stacks.openvstorage.node.RabbitMq;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.RepairOutcome;
import io.quiesce.stacks.openvstorage.node.ServiceStarter;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.support.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;

/**
 * What depends on the commands and the timing of RabbitMQ; the decisions are in {@code RabbitMqStoriesIT}. One cluster
 * has 3.2.4, whose brokers wait once; the other 3.10, whose brokers wait ten times.
 */
@Tag(Part.LAB)
class RabbitMqIT extends ScenarioIT {

    private static final String SYSTEMD = "ovs-lab-systemd";
    private static final List<Target> MASTERS = List.of(master(3), master(2), master(1));

    @Autowired
    FanOut fanOut;

    @Autowired
    RuntimeService runtime;

    @Autowired
    RepositoryService repository;

    @Autowired
    ClusterLocks locks;

    @Autowired
    Plans plans;

    @Value("${quiesce.lab-directory}")
    Path lab;

    private LabHosts systemd;

    @BeforeEach
    void beginWithAllNewThereToo() {
        systemd = new LabHosts(port, SYSTEMD);
        systemd.reset();
    }

    @AfterEach
    void leaveNoFaultThere() {
        systemd.reset();
    }

    private static Target at(String cluster, String node) {
        return new Target(cluster, node);
    }

    private static Target master(int number) {
        return at(LabHosts.CLUSTER, "ovs-m" + number);
    }

    private static Target systemdMaster(int number) {
        return at(SYSTEMD, "os-m" + number);
    }

    private void byHand(Target target, String line) {
        Command command = Command.readOnly("by-hand-" + UUID.randomUUID(), line, Duration.ofSeconds(60));
        assertThat(((Exited) wire.run(target, command)).code()).as(line).isZero();
    }

    /** Stops the brokers in order, so the last target goes down last. */
    private void stop(Target... targets) {
        for (Target target : targets) {
            byHand(target, "service rabbitmq-server stop");
        }
    }

    private static Repair start(Target target) {
        return new Repair(target, Repair.Verb.START, "rabbitmq-server");
    }

    private RepairOutcome started(Target target) {
        return new ServiceStarter(wire).repair(start(target)).orElseThrow();
    }

    private List<Broker> look(List<Target> targets) {
        return List.copyOf(
                fanOut.runOnEach(targets, new BrokerProbe(wire)::read).values());
    }

    private static List<String> started(LabHosts hosts) {
        return hosts.effects("service started").stream()
                .map(effect -> effect.node() + " " + effect.object())
                .filter(text -> text.endsWith(" rabbitmq-server"))
                .toList();
    }

    // ---- the verbs alone

    @Test
    void anOldBrokerCannotBeForcedAndStartsAloneOnlyIfItWentDownLast() {
        stop(master(1), master(2), master(3));

        assertThat(new ForcedBoot(wire).force(master(1)))
                .isEqualTo(new Reading.Read<>(new ForcedBoot.BootOutcome.BootRefused(
                        "this RabbitMQ does not support force_boot, which needs 3.4 or later")));
        assertThat(started(master(1))).isInstanceOf(RepairOutcome.StillDown.class);
        assertThat(started(master(2))).isInstanceOf(RepairOutcome.StillDown.class);
        assertThat(started(master(3))).isInstanceOf(RepairOutcome.ServiceRuns.class);

        assertThat(look(MASTERS)).extracting(Broker::runs).containsExactly(true, false, false);
    }

    @Test
    void aWaitingBrokerIsStoppedAndItsBootForcedAndTheOthersJoinIt() {
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));
        byHand(systemdMaster(1), "systemctl start --no-block rabbitmq-server");
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(
                                new RabbitMq(wire).status(systemdMaster(1)).asOptional())
                        .containsInstanceOf(RabbitState.BrokerStopped.class));

        assertThat(new ForcedBoot(wire).force(systemdMaster(1)).asOptional())
                .hasValueSatisfying(
                        outcome -> assertThat(outcome).isInstanceOf(ForcedBoot.BootOutcome.BootForced.class));

        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(look(List.of(systemdMaster(1)))).allMatch(Broker::runs));

        fanOut.runOnEach(List.of(systemdMaster(2), systemdMaster(3)), this::started);

        assertThat(look(List.of(systemdMaster(3), systemdMaster(2), systemdMaster(1))))
                .allMatch(Broker::runs);
        assertThat(systemd.effects("broker boot forced")).hasSize(1);
    }

    // ---- the phase

    /** A run that consists of the phase alone, for a plan that somebody approved. */
    private Run run(String cluster, String... masters) {
        RestartPlan plan = new RestartPlan(
                cluster, "the-shutdown", List.of(), List.of(masters), List.of(), List.of(), List.of(), List.of());
        deploy();
        String id = runtime.startProcessInstanceByKey("only-start-rabbitmq", cluster)
                .getId();
        locks.take(
                new ClusterLock(cluster, id, "only-start-rabbitmq", "operator", "power work", Map.of(), Instant.now()));
        String body = body(plan, masters);
        String hash = PlanDocument.parse(body).fingerprint(RestartPreflightResult.class);
        plans.save(id, cluster, hash, body, "surveyBeforeRestart");
        plans.approve(id, "operator");
        runtime.setVariable(id, "planHash", hash);
        runtime.createMessageCorrelation("Begin").processInstanceId(id).correlate();
        return new Run(port, id, cluster);
    }

    private static String body(RestartPlan plan, String... masters) {
        Map<String, String[]> steps = Map.of("startRabbitMq", masters, "forceBootRabbitMq", masters);
        return new ObjectMapper()
                .valueToTree(Map.of("plan", plan, "findings", List.of(), "nodesOfJavaSteps", steps))
                .toString();
    }

    private void deploy() {
        DeploymentBuilder deployment = repository
                .createDeployment()
                .name("only-start-rabbitmq")
                .enableDuplicateFiltering(false)
                .addModelInstance("only-start-rabbitmq.bpmn", caller())
                .addString("processes/start-rabbitmq.bpmn", text("processes/start-rabbitmq.bpmn"));
        for (String form : List.of("decide-rabbitmq", "confirm-force", "resolve-failure")) {
            deployment.addString("forms/" + form + ".form", text("forms/" + form + ".form"));
        }
        deployment.deploy();
    }

    private static BpmnModelInstance caller() {
        return Bpmn.createExecutableProcess("only-start-rabbitmq")
                .camundaHistoryTimeToLiveString("P1D")
                .startEvent()
                .intermediateCatchEvent("Message_Begin")
                .message("Begin")
                .callActivity("Call_StartRabbitMq")
                .camundaAsyncBefore()
                .calledElement("start-rabbitmq")
                .camundaCalledElementBinding("deployment")
                .camundaInBusinessKey("#{execution.processBusinessKey}")
                .camundaOut("outcome", "rabbitOutcome")
                .endEvent()
                .done();
    }

    private static String text(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Run runOnSystemd() {
        return run(SYSTEMD, "os-m3", "os-m2", "os-m1");
    }

    @Test
    void nothingIsStartedWhereRabbitMqRunsOnOtherMachines() throws IOException {
        Path store = lab.resolve(SYSTEMD + "/state/config-store.json");
        ObjectMapper json = new ObjectMapper();
        ObjectNode keys = (ObjectNode) json.readTree(store.toFile());
        keys.withObject("/ovs~1framework~1messagequeue/metadata").put("internal", false);
        json.writeValue(store.toFile(), keys);
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));

        Run run = runOnSystemd();

        assertThat(outcome(run)).isEqualTo("done");
        assertThat(started(systemd)).isEmpty();
        assertThat(notes(run)).anyMatch(note -> note.startsWith("RabbitMQ runs on other hosts"));
    }

    @Test
    void aWaitingBrokerComesUpWithTheOthersWithoutARestart() {
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));
        byHand(systemdMaster(1), "systemctl start --no-block rabbitmq-server");

        assertThat(outcome(runOnSystemd())).isEqualTo("done");

        assertThat(systemd.effects("broker gave up")).isEmpty();
        assertThat(systemd.effects("service stopped")).hasSize(3);
        assertThat(systemd.journal("os-m1")).noneMatch(line -> line.contains("systemctl restart"));
    }

    private static String outcome(Run run) {
        run.end();
        return run.variable("rabbitOutcome");
    }
}
