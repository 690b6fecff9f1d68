package io.quiesce.scenario.openvstorage;

import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.BOOT_NOT_FORCED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.command.Command;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.lease.Plans;
import io.quiesce.openvstorage.node.Repair;
import io.quiesce.openvstorage.node.RepairOutcome;
import io.quiesce.openvstorage.node.ServiceStarter;
import io.quiesce.openvstorage.rabbitmq.Broker;
import io.quiesce.openvstorage.rabbitmq.BrokerProbe;
import io.quiesce.openvstorage.rabbitmq.ForcedBoot;
import io.quiesce.openvstorage.rabbitmq.RabbitMq;
import io.quiesce.openvstorage.rabbitmq.RabbitState;
import io.quiesce.openvstorage.restart.RestartPlan;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;

/**
 * RabbitMQ comes up on every master, for any order of stops and starts. A forced boot needs two people. One cluster has
 * 3.2.4, whose brokers wait once; the other 3.10, whose brokers wait ten times.
 */
@Tag("matrix")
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
    Leases leases;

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
        Command command = Command.read("by-hand-" + UUID.randomUUID(), line, Duration.ofSeconds(60));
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
        return List.copyOf(fanOut.over(targets, new BrokerProbe(wire)::read).values());
    }

    private static List<String> started(LabHosts hosts) {
        return hosts.effects("service started").stream()
                .map(effect -> effect.node() + " " + effect.object())
                .filter(text -> text.endsWith(" rabbitmq-server"))
                .toList();
    }

    // ---- the verbs alone

    @Test
    void startsOneByOneInTheWrongOrderLoseEveryBrokerButTheLast() {
        stop(master(1), master(2), master(3));

        assertThat(started(master(1))).isInstanceOf(RepairOutcome.StillDown.class);
        assertThat(started(master(2))).isInstanceOf(RepairOutcome.StillDown.class);
        assertThat(started(master(3))).isInstanceOf(RepairOutcome.ServiceRuns.class);

        assertThat(look(MASTERS)).extracting(Broker::runs).containsExactly(true, false, false);
    }

    @Test
    void startsOneByOneFromTheLastThatWentDownBringAllBack() {
        stop(master(1), master(2), master(3));

        assertThat(MASTERS)
                .allSatisfy(master -> assertThat(started(master)).isInstanceOf(RepairOutcome.ServiceRuns.class));
    }

    @Test
    void otherBrokersJoinABrokerWhoseBootWasForced() {
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));

        assertThat(new ForcedBoot(wire).force(systemdMaster(1)).asOptional())
                .hasValueSatisfying(
                        outcome -> assertThat(outcome).isInstanceOf(ForcedBoot.BootOutcome.BootForced.class));
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(look(List.of(systemdMaster(1)))).allMatch(Broker::runs));
        fanOut.over(List.of(systemdMaster(2), systemdMaster(3)), this::started);

        assertThat(look(List.of(systemdMaster(3), systemdMaster(2), systemdMaster(1))))
                .allMatch(Broker::runs);
        assertThat(systemd.effects("broker boot forced")).hasSize(1);
    }

    @Test
    void aWaitingBrokerIsStoppedAndItsBootForced() {
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));
        byHand(systemdMaster(1), "systemctl start --no-block rabbitmq-server");
        await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> assertThat(
                        new RabbitMq(wire).status(systemdMaster(1)).asOptional())
                .containsInstanceOf(RabbitState.BrokerStopped.class));

        assertThat(new ForcedBoot(wire).force(systemdMaster(1)).asOptional())
                .hasValueSatisfying(
                        outcome -> assertThat(outcome).isInstanceOf(ForcedBoot.BootOutcome.BootForced.class));

        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(look(List.of(systemdMaster(1)))).allMatch(Broker::runs));
    }

    @Test
    void nothingIsForcedWhereRabbitMqIsTooOldForIt() {
        stop(master(1), master(2), master(3));

        assertThat(new ForcedBoot(wire).force(master(3)))
                .isEqualTo(new Reading.Read<>(new ForcedBoot.BootOutcome.BootRefused(
                        "this RabbitMQ does not know force_boot, which came with 3.4")));
        assertThat(look(MASTERS)).noneMatch(Broker::runs);
    }

    // ---- the phase

    /** A run that consists of the phase alone, for a plan that somebody approved. */
    private Run run(String cluster, String... masters) {
        RestartPlan plan = new RestartPlan(
                cluster, "the-shutdown", List.of(), List.of(masters), List.of(), List.of(), List.of(), List.of());
        deploy();
        String id = runtime.startProcessInstanceByKey("only-start-rabbitmq", cluster)
                .getId();
        leases.take(new Lease(cluster, id, "only-start-rabbitmq", "operator", "power work", Map.of(), Instant.now()));
        plans.keep(id, cluster, plan.hash(), body(plan), "surveyBeforeRestart");
        plans.approve(id, "operator");
        runtime.setVariable(id, "planHash", plan.hash());
        runtime.createMessageCorrelation("Begin").processInstanceId(id).correlate();
        return new Run(port, id, cluster);
    }

    private static String body(RestartPlan plan) {
        return new ObjectMapper()
                .valueToTree(Map.of("plan", plan, "findings", List.of()))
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

    private Run run() {
        return run(LabHosts.CLUSTER, "ovs-m3", "ovs-m2", "ovs-m1");
    }

    private Run runOnSystemd() {
        return run(SYSTEMD, "os-m3", "os-m2", "os-m1");
    }

    private void breakBrokers(int... numbers) {
        for (int number : numbers) {
            hosts.fault("ovs-m" + number, "rabbitmq-down", Map.of());
        }
    }

    private void mendBrokers(int... numbers) {
        for (int number : numbers) {
            hosts.mend("ovs-m" + number, "rabbitmq-down");
        }
    }

    @Test
    void nothingIsDoneWhereAllRun() {
        assertThat(outcome(run())).isEqualTo("done");

        assertThat(started(hosts)).isEmpty();
        assertThat(leases()).isZero();
    }

    @Test
    void allAreStartedAtTheSameTimeWhenNoneRuns() {
        stop(master(1), master(2), master(3));

        Run run = run();

        assertThat(outcome(run)).isEqualTo("done");
        assertThat(started(hosts))
                .containsExactlyInAnyOrder(
                        "ovs-m1 rabbitmq-server", "ovs-m2 rabbitmq-server", "ovs-m3 rabbitmq-server");
        assertThat(notes(run)).anyMatch(note -> note.startsWith("ovs-m1: start rabbitmq-server worked"));
    }

    @Test
    void allAreStartedAtTheSameTimeWithSystemdToo() {
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));

        assertThat(outcome(runOnSystemd())).isEqualTo("done");
        assertThat(started(systemd)).hasSize(3);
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
        assertThat(notes(run)).anyMatch(note -> note.startsWith("RabbitMQ runs on other machines"));
    }

    @Test
    void onlyThoseThatAreDownAreStartedBesideOneThatRuns() {
        stop(master(3), master(1));

        assertThat(outcome(run())).isEqualTo("done");
        assertThat(started(hosts)).containsExactlyInAnyOrder("ovs-m1 rabbitmq-server", "ovs-m3 rabbitmq-server");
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

    @Test
    void aBrokerThatNeverStartsIsPutBeforeAPersonWhoSkipsIt() {
        breakBrokers(1);
        Run run = run();

        JsonNode shown = run.shown("Task_DecideRabbitMq", "rabbit");
        assertThat(shown.asText())
                .contains("RabbitMQ runs on 2 of 3 masters", "ovs-m3 went down last", "\"tried\":\"twice\"");
        run.decide("operator", "Task_DecideRabbitMq", "skip");

        assertThat(outcome(run)).isEqualTo("skipped");
    }

    @Test
    void noBootIsForcedBesideABrokerThatRuns() {
        breakBrokers(1);
        Run run = run();

        Desk.Answer refused =
                run.answer("operator", "Task_DecideRabbitMq", Map.of("decision", "force_boot", "comment", "it has to"));

        assertThat(refused.ok()).isFalse();
        assertThat(refused.message()).contains("No boot can be forced");
        run.decide("operator", "Task_DecideRabbitMq", "abandon");
        assertThat(outcome(run)).isEqualTo("abandoned");
    }

    @Test
    void allIsTriedAgainWhenAPersonSaysThatItIsMended() {
        breakBrokers(1, 2, 3);
        Run run = run();
        run.awaitTask("Task_DecideRabbitMq");
        mendBrokers(1, 2, 3);

        run.decide("operator", "Task_DecideRabbitMq", "retry");

        assertThat(outcome(run)).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuestionClosesOnceAllBrokersRunAlsoThatForASecondPerson(boolean second) {
        breakBrokers(1, 2, 3);
        Run run = run();
        run.awaitTask("Task_DecideRabbitMq");
        if (second) {
            run.decide("operator", "Task_DecideRabbitMq", "force_boot");
            run.awaitTask("Task_ConfirmForce");
        }
        mendBrokers(1, 2, 3);
        fanOut.over(MASTERS, this::started);

        assertThat(outcome(run)).isEqualTo("done");
        assertThat(notes(run)).anyMatch(note -> note.contains("closed by itself"));
    }

    @Test
    void theLastThatWentDownIsLostAndTwoPeopleForceTheNextOne() {
        stop(systemdMaster(1), systemdMaster(2), systemdMaster(3));
        systemd.fault("os-m3", "unreachable", Map.of());
        Run run = runOnSystemd();

        assertThat(run.shown("Task_DecideRabbitMq", "rabbit").asText())
                .contains("It would go to os-m2", "os-m3 does not say whether its broker runs");
        run.decide("operator", "Task_DecideRabbitMq", "force_boot");
        assertThat(run.shown("approver", "Task_ConfirmForce", "force").asText()).contains("os-m2", "is lost");
        run.decide("approver", "Task_ConfirmForce", "refuse");
        run.decide("operator", "Task_DecideRabbitMq", "force_boot");
        assertThat(systemd.effects("broker boot forced")).isEmpty();
        run.decide("approver", "Task_ConfirmForce", "confirm");

        // the other two brokers run, and the state of the lost one is still unknown
        run.decide("operator", "Task_DecideRabbitMq", "skip");
        assertThat(outcome(run)).isEqualTo("skipped");
        assertThat(systemd.effects("broker boot forced"))
                .extracting(LabHosts.Effect::node)
                .containsExactly("os-m2");
        assertThat(look(List.of(systemdMaster(2), systemdMaster(1)))).allMatch(Broker::runs);
        assertThat(notes(run)).anyMatch(note -> note.startsWith("os-m2: the boot of RabbitMQ was forced"));
    }

    @Test
    void aForcedBootThatRabbitMqRefusesIsAFailureLikeAnyOther() {
        breakBrokers(1, 2, 3);
        Run run = run();
        force(run);

        run.assertThatFailure().hasReason(BOOT_NOT_FORCED).isOn("ovs-m3").mentions("force_boot", "3.4");
        run.decide("operator", "Task_ResolveFailure", "retry");
        force(run);
        run.decide("operator", "Task_ResolveFailure", "skip");

        assertThat(outcome(run)).isEqualTo("skipped");
    }

    @Test
    void afterAFailureTheRunMayBeAbandoned() {
        breakBrokers(1, 2, 3);
        Run run = run();
        force(run);

        run.decide("operator", "Task_ResolveFailure", "abandon");

        assertThat(outcome(run)).isEqualTo("abandoned");
    }

    private static String outcome(Run run) {
        run.end();
        return run.variable("rabbitOutcome");
    }

    private static void force(Run run) {
        run.decide("operator", "Task_DecideRabbitMq", "force_boot");
        run.decide("approver", "Task_ConfirmForce", "confirm");
    }
}
