package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.node.ClusterAnswersFixture.MASTERS;
import static io.quiesce.stacks.openvstorage.node.ClusterAnswersFixture.member;
import static io.quiesce.stacks.openvstorage.node.ClusterAnswersFixture.together;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.fault;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.stacks.openvstorage.node.ClusterAnswersFixture;
import io.quiesce.stacks.openvstorage.node.Daemons;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import io.quiesce.stacks.openvstorage.node.ReleaseEra;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.ServiceStatus.ServiceState;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnosisTest {

    private final ClusterAnswersFixture cluster = new ClusterAnswersFixture();

    private Problem only() {
        assertThat(cluster.problems()).hasSize(1);
        return cluster.problems().get(0);
    }

    private Problem about(String where, String subject) {
        return cluster.problems().stream()
                .filter(p -> p.where().equals(where) && p.subject().toString().equals(subject))
                .reduce((a, b) -> {
                    throw new AssertionError("two problems: " + a + " and " + b);
                })
                .orElseThrow(() -> new AssertionError("no such problem among " + cluster.problems()));
    }

    private static Problem toBeStarted(String node, String service, String state) {
        return Problem.fault(node, ProblemSubject.of(service), state, "running", Repair.start(at(node), service));
    }

    private boolean healthy() {
        return Diagnosis.of(cluster.build(), Set.of()).healthy();
    }

    private List<String> subjects() {
        return cluster.problems().stream().map(p -> p.subject().toString()).toList();
    }

    @Test
    void aHealthyClusterHasNoProblem() {
        assertThat(cluster.problems()).isEmpty();
        assertThat(healthy()).isTrue();
    }

    @Test
    void aClusterWithASilentNodeIsNotHealthy() {
        cluster.silent("e1");

        assertThat(only().severity()).isEqualTo(ProblemSeverity.UNKNOWN);
        assertThat(only().sentence())
                .isEqualTo("e1: node is not responding: nothing was sent: no route, expected an answer");
        assertThat(healthy()).isFalse();
    }

    @Test
    void aNodeThatNobodyLookedAtIsNotHealthy() {
        cluster.nodes.remove("b1");

        assertThat(only().state()).isEqualTo("not checked");
        assertThat(healthy()).isFalse();
    }

    // services

    @Test
    void aServiceThatIsDownIsStarted() {
        cluster.service("m1", "ovs-arakoon-ovsdb", "stop/waiting");

        assertThat(about("m1", "ovs-arakoon-ovsdb")).isEqualTo(toBeStarted("m1", "ovs-arakoon-ovsdb", "stop/waiting"));
        assertThat(healthy()).isFalse();
    }

    @Test
    void aServiceThatWasNeverInstalledIsAFaultThatNobodyRepairs() {
        cluster.without("e2", "ovs-workers");

        assertThat(only()).isEqualTo(Problem.fault("e2", ProblemSubject.of("ovs-workers"), "not installed", "running"));
    }

    @Test
    void aWatcherThatWaitsMayPassAndIsNotStarted() {
        cluster.service("e1", "ovs-watcher-volumedriver", "start/pre-start");

        assertThat(only().mayPass()).isTrue();
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void aServiceBehindAWaitingWatcherMayRecoverByItself() {
        cluster.service("e1", "ovs-watcher-volumedriver", "activating").service("e1", "ovs-dtl_vp1", "inactive");

        assertThat(about("e1", "ovs-dtl_vp1").mayPass()).isTrue();
    }

    @Test
    void aServiceBehindAFailedWatcherCannotRecoverByItself() {
        cluster.service("e1", "ovs-watcher-volumedriver", "failed").service("e1", "ovs-dtl_vp1", "inactive");

        assertThat(about("e1", "ovs-dtl_vp1").mayPass()).isFalse();
        assertThat(about("e1", "ovs-watcher-volumedriver").repairs()).hasSize(1);
    }

    @Test
    void stoppedServicesBehindARunningWatcherAreStarted() {
        cluster.service("m2", "ovs-workers", "inactive").service("m2", "ovs-webapp-api", "failed");

        assertThat(cluster.problems())
                .containsExactly(
                        toBeStarted("m2", "ovs-webapp-api", "failed"), toBeStarted("m2", "ovs-workers", "inactive"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start/post-start", "start/spawned", "reloading"})
    void aServiceWhoseProcessIsThereRuns(String state) {
        cluster.service("e1", "ovs-volumedriver_vp1", state);

        assertThat(cluster.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ovs-volumedriver_vp1, false", "ovs-dtl_vp1, true"})
    void aVolumedriverIsStartedWithoutWaitingForSystemdsRetry(String service, boolean waits) {
        cluster.service("e1", service, "auto-restart");

        assertThat(about("e1", service).mayPass()).isEqualTo(waits);
        assertThat(about("e1", service).repairs()).hasSize(waits ? 0 : 1);
    }

    @Test
    void withoutTheirWatcherEachDependantIsToldByItself() {
        cluster.service("m2", "ovs-watcher-framework", "stop/waiting").service("m2", "ovs-workers", "stop/waiting");

        assertThat(subjects()).containsExactly("ovs-watcher-framework", "ovs-workers");
    }

    @ParameterizedTest
    @CsvSource({
        "ovs-dtl_vp1, inactive, PT2M, true",
        "ovs-dtl_vp1, inactive, PT4M, false",
        "ovs-dtl_vp1, failed, PT2M, false",
        "ovs-support-agent, inactive, PT30S, true",
        "ovs-support-agent, inactive, PT2M, false",
        "ovs-workers, inactive, PT30S, true"
    })
    void afterABootServicesGetTheirTime(String service, String state, Duration up, boolean mayPass) {
        cluster.nodes.get("e1").up = Optional.of(up);
        cluster.service("e1", service, state);

        assertThat(about("e1", service).mayPass()).isEqualTo(mayPass);
    }

    @Test
    void aStoppedOptionalOrForeignServiceIsOnlyANotice() {
        cluster.nodes.get("m1").services("ovs-openstack-events-consumer", "ovs-something");
        cluster.service("m1", "ovs-openstack-events-consumer", "inactive").service("m1", "ovs-something", "failed");

        assertThat(cluster.problems()).hasSize(2).allMatch(p -> p.severity() == ProblemSeverity.NOTICE);
        assertThat(healthy()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"memcached", "nginx"})
    void aDaemonThatIsDownOnAMasterIsStarted(String name) {
        cluster.daemon("m3", name, ServiceState.FAILED);

        assertThat(only()).isEqualTo(toBeStarted("m3", name, "dead: said so"));
    }

    @ParameterizedTest
    @EnumSource(ServiceState.class)
    void masterDaemonsAreIgnoredOnAnExtraNode(ServiceState state) {
        Daemons.NAMES.forEach(d -> cluster.daemon("e1", d, state));
        cluster.rabbit.put("e1", read(new Down("nodedown")));

        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void aDaemonThatIsMissingOrCouldNotBeReadIsNotRepaired() {
        cluster.daemon("m1", "nginx", ServiceState.NOT_INSTALLED);
        assertThat(only().repairs()).isEmpty();
        assertThat(only().severity()).isEqualTo(ProblemSeverity.FAULT);

        cluster.daemons.get("m1").put("nginx", unreachable());
        assertThat(only().severity()).isEqualTo(ProblemSeverity.UNKNOWN);

        cluster.daemons.get("m1").remove("nginx");
        assertThat(only().state()).isEqualTo("not checked");
    }

    @Test
    void aBrokerWhoseStateIsUnknownIsNotRepaired() {
        cluster.rabbit.put("m1", unreachable());

        assertThat(only().severity()).isEqualTo(ProblemSeverity.UNKNOWN);
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void anAsdThatIsDownIsStarted() {
        cluster.service("b1", "alba-asd-b1", "stop/waiting");

        assertThat(only().repairs()).containsExactly(Repair.start(at("b1"), "alba-asd-b1"));
    }

    // nodes

    @Test
    void clockSkewOverFiveSecondsIsReportedButNotRepaired() {
        cluster.nodes.get("e1").skew = Duration.ofSeconds(5);
        assertThat(cluster.problems()).isEmpty();

        cluster.nodes.get("e1").skew = Duration.ofSeconds(6);
        assertThat(only().sentence()).isEqualTo("e1: clock is off by at least 6 s, expected off by 5 s at most");
        assertThat(only().repairs()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, FAULT", "2, FAULT", "3, NOTICE", "9, NOTICE"})
    void aRootDiskThatFillsUpIsANoticeFirst(int free, ProblemSeverity severity) {
        cluster.nodes.get("e1").rootFree = free;

        assertThat(only().severity()).isEqualTo(severity);
        assertThat(only().subject()).hasToString("root disk");
    }

    @Test
    void aNodeOfUnknownRoleIsNotHealthy() {
        cluster.nodes.get("b1").role = Optional.empty();
        assertThat(only().state()).contains("unknown role");
    }

    @Test
    void aNodeOfUnknownReleaseIsNotHealthy() {
        cluster.nodes.get("b1").era = ReleaseEra.UNKNOWN;
        assertThat(only().state()).contains("unknown release");
        assertThat(healthy()).isFalse();
    }

    @Test
    void aDiskOfAlbaThatIsNotMountedIsAFault() {
        cluster.disks.put(
                "b2", Map.of("x1", MountStatus.NOT_MOUNTED, "x2", MountStatus.STALE, "x3", MountStatus.MOUNTED));

        assertThat(subjects()).containsExactly("disk x1", "disk x2");
    }

    // RabbitMQ

    @Test
    void aRabbitThatIsDownIsStarted() {
        cluster.rabbit.put("m1", read(new Down("nodedown")));
        seeOnlyEachOther("m2", "m3");

        assertThat(only().subject()).hasToString("rabbitmq-server");
        assertThat(only().repairs()).containsExactly(Repair.start(at("m1"), "rabbitmq-server"));
    }

    @Test
    void aBrokerThatIsStoppedIsRestartedUnlessItsNodeJustBooted() {
        cluster.rabbit.put("m1", read(new BrokerStopped("not booted")));
        seeOnlyEachOther("m2", "m3");

        assertThat(only().repairs()).containsExactly(Repair.restart(at("m1"), "rabbitmq-server"));
        assertThat(only().mayPass()).isFalse();

        cluster.nodes.get("m1").up = Optional.of(Duration.ofSeconds(90));
        assertThat(only().mayPass()).isTrue();
    }

    @Test
    void aRabbitThatMayNotBeAskedIsNotKnown() {
        cluster.rabbit.put("m1", read(new NotAllowed("Only root")));

        assertThat(about("m1", "RabbitMQ").severity()).isEqualTo(ProblemSeverity.UNKNOWN);
    }

    @Test
    void theMemberOfASilentNodeIsMissedByTheOthers() {
        cluster.silent("m3");
        seeOnlyEachOther("m1", "m2");

        assertThat(about("m3", "rabbitmq-server").state()).isEqualTo("not seen by m1, m2");
    }

    /** For about a minute after a member dies, the others list it as running but without a listener. */
    @Test
    void aDeadMemberThatIsStillListedIsNotBelieved() {
        cluster.silent("m3");
        Answering all = (Answering) together(MASTERS);
        RabbitState cut = new Answering(all.nodes(), all.running(), Set.of(member("m3")), Map.of(), List.of());
        cluster.rabbit.put("m1", read(cut));
        cluster.rabbit.put("m2", read(cut));

        assertThat(about("m3", "rabbitmq-server").state())
                .isEqualTo("without a listener, though m1, m2 still list it as running");
        assertThat(about("m3", "rabbitmq-server").mayPass()).isTrue();
    }

    @Test
    void aMemberThatIsNoNodeOfTheClusterIsNamed() {
        Answering all = (Answering) together(MASTERS);
        Set<String> more = new HashSet<>(all.nodes());
        more.add("rabbit@stranger");
        MASTERS.forEach(
                m -> cluster.rabbit.put(m, read(new Answering(more, all.running(), Set.of(), Map.of(), List.of()))));

        assertThat(only().where()).isEqualTo("rabbit@stranger");
    }

    @Test
    void anAlarmIsAFault() {
        Answering all = (Answering) together(MASTERS);
        cluster.rabbit.put(
                "m1", read(new Answering(all.nodes(), all.running(), Set.of(), Map.of(), List.of("disk on m1"))));

        assertThat(only().state()).isEqualTo("in alarm: disk on m1");
    }

    @Test
    void aMasterThatIsInAClusterOfItsOwnIsAFault() {
        Set<String> alone = Set.of(member("m3"));
        cluster.rabbit.put("m3", read(new Answering(alone, alone, Set.of(), Map.of(), List.of())));
        seeOnlyEachOther("m1", "m2");

        assertThat(about("m3", "RabbitMQ").state()).isEqualTo("in a cluster of 1: rabbit@m3");
    }

    private void seeOnlyEachOther(String... masters) {
        List.of(masters).forEach(master -> cluster.sees(master, List.of(masters), Map.of()));
    }

    @Test
    void onlyTheBrokersOfTheMinorityAreRestartedAfterAPartition() {
        Map<String, Set<String>> big = Map.of(member("m1"), Set.of(member("m3")), member("m2"), Set.of(member("m3")));
        cluster.sees("m1", List.of("m1", "m2"), big);
        cluster.sees("m2", List.of("m1", "m2"), big);
        cluster.sees("m3", List.of("m3"), Map.of(member("m3"), Set.of(member("m1"), member("m2"))));

        assertThat(only().state()).isEqualTo("partitioned: rabbit@m1, rabbit@m2 | rabbit@m3");
        assertThat(only().where()).isEqualTo("ovs");
        assertThat(only().repairs()).containsExactly(Repair.restart(at("m3"), "rabbitmq-server"));
    }

    @Test
    void whereNoSideHasAMajorityAPersonDecidesWhomToTrust() {
        for (String m : MASTERS) {
            cluster.sees(m, List.of(m), Map.of(member(m), Set.of("rabbit@other")));
        }

        assertThat(only().state()).isEqualTo("partitioned: rabbit@m1 | rabbit@m2 | rabbit@m3");
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void aMemberThatIsDownDoesNotMakeASideOfTwoAMajorityOfTwo() {
        cluster.rabbit.put("m3", read(new Down("nodedown")));
        cluster.sees("m1", List.of("m1"), Map.of(member("m1"), Set.of(member("m2"))));
        cluster.sees("m2", List.of("m2"), Map.of(member("m2"), Set.of(member("m1"))));

        assertThat(about("ovs", "RabbitMQ").repairs()).isEmpty();
    }

    @Test
    void aPartitionThatIsOnlyRememberedIsLeftToAPerson() {
        cluster.sees("m1", MASTERS, Map.of(member("m1"), Set.of(member("m3"))));

        assertThat(only().state()).contains("reporting a partition");
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void viewsTakenAMomentApartMayDiffer() {
        cluster.rabbit.put("m1", read(together(List.of("m1", "m2"))));

        assertThat(only().state()).contains("inconsistent");
        assertThat(only().mayPass()).isTrue();
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void membersAreFoundByTheNameOfTheirHost() {
        cluster.nodes.get("m1").hostname = "ovs-a.example.com";
        Set<String> all = Set.of("rabbit@ovs-a", member("m2"), member("m3"));
        MASTERS.forEach(m -> cluster.rabbit.put(m, read(new Answering(all, all, Set.of(), Map.of(), List.of()))));
        cluster.queues.remove("celery@m1.celery.pidbox");
        cluster.queues.put("celery@ovs-a.celery.pidbox", 0L);

        assertThat(cluster.problems()).isEmpty();
    }

    // queues

    @Test
    void aNodeWhoseWorkersAreNotConnectedGetsThemRestarted() {
        cluster.queues.remove("celery@e2.celery.pidbox");

        assertThat(only().subject()).hasToString("Celery worker");
        assertThat(only().repairs()).containsExactly(Repair.restart(at("e2"), "ovs-workers"));
    }

    @Test
    void workersThatAreDownAreNotToldTwice() {
        cluster.queues.remove("celery@e2.celery.pidbox");
        cluster.service("e2", "ovs-workers", "failed");

        assertThat(only().subject()).hasToString("ovs-workers");
    }

    @Test
    void withoutTheVolumeroutersQueueItsConsumersAreRestarted() {
        cluster.queues.remove("volumerouter");

        assertThat(only().subject()).hasToString("queue volumerouter");
        assertThat(only().repairs()).hasSize(5).allMatch(r -> r.service().equals("ovs-volumerouter-consumer"));
    }

    private void grows(String queue) {
        cluster.queues.put(queue, 5L);
        Map<String, Long> later = new HashMap<>(cluster.queues);
        later.put(queue, 9L);
        cluster.later = Optional.of(new QueueSample(later, Set.of()));
    }

    @Test
    void theQueueOfANodeThatGrowsIsItsWorkersFault() {
        grows("ovs_id-m2");

        assertThat(only().where()).isEqualTo("m2");
        assertThat(only().state()).isEqualTo("growing from 5 to 9 messages");
        assertThat(only().mayPass()).isFalse();
        cluster.apart = Duration.ofSeconds(2);
        assertThat(only().mayPass()).as("work comes in waves").isTrue();
        assertThat(only().repairs()).containsExactly(Repair.restart(at("m2"), "ovs-workers"));
    }

    @Test
    void aCommonQueueThatGrowsIsEverybodysFault() {
        grows("ovs_generic");
        assertThat(only().where()).isEqualTo("ovs");
        assertThat(only().repairs()).hasSize(5).allMatch(r -> r.service().equals("ovs-workers"));

        cluster.queues.put("ovs_generic", 0L);
        grows("volumerouter");
        assertThat(only().repairs()).hasSize(5).allMatch(r -> r.service().equals("ovs-volumerouter-consumer"));
    }

    @Test
    void aQueueThatIsNotEmptyIsNoFaultInOneSample() {
        cluster.queues.put("ovs_generic", 5_000L);

        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void queuesThatAnAnsweringRabbitDoesNotListAreNotKnown() {
        cluster.listing = Optional.of(unreachable());

        assertThat(cluster.problems()).hasSize(3).allMatch(p -> p.severity() == ProblemSeverity.UNKNOWN);
    }

    @Test
    void aRabbitThatIsDownHasNoQueuesAndThatIsToldOnce() {
        cluster.listing = Optional.of(unreachable());
        MASTERS.forEach(m -> cluster.rabbit.put(m, read(new Down("nodedown"))));

        assertThat(cluster.problems())
                .hasSize(3)
                .allMatch(p -> p.subject().equals(ProblemSubject.of("rabbitmq-server")));
    }

    // Arakoon

    @Test
    void aClusterWithoutAMasterIsAFault() {
        MASTERS.forEach(m ->
                cluster.arakoon.put(m, read(Map.of("ovsdb", Fixtures.SEEKS, "voldrv", Fixtures.led(m, "m2")))));

        assertThat(only().subject()).hasToString("Arakoon ovsdb");
        assertThat(only().state()).startsWith("without a master: m1 is looking for a master (Wait_for_promises)");
        assertThat(only().mayPass()).isTrue();
    }

    @Test
    void aMemberOutOfStepIsAFaultOfItsNode() {
        cluster.arakoon.put("m3", read(Map.of("ovsdb", Fixtures.CATCHES_UP, "voldrv", Fixtures.FOLLOWS)));

        assertThat(only().where()).isEqualTo("m3");
        assertThat(only().state()).contains("is still catching up");
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void aMemberWhoseUnitIsDownIsToldOnce() {
        cluster.service("m3", "ovs-arakoon-voldrv", "failed");

        assertThat(only().subject()).hasToString("ovs-arakoon-voldrv");
    }

    // vPools

    @Test
    void aVPoolThatIsNotMountedAlthoughItsVolumedriverRunsIsWaitedFor() {
        cluster.nodes.get("e1").vpools = Map.of("vp1", MountStatus.NOT_MOUNTED, "vp2", MountStatus.MOUNTED);

        assertThat(only().sentence())
                .isEqualTo("e1: vPool vp1 is not mounted although its volumedriver runs, expected mounted");
        assertThat(only().mayPass()).isTrue();
    }

    @Test
    void withoutItsVolumedriverAVPoolIsNotToldTwice() {
        cluster.nodes.get("e1").vpools = Map.of("vp1", MountStatus.NOT_MOUNTED, "vp2", MountStatus.MOUNTED);
        cluster.service("e1", "ovs-volumedriver_vp1", "failed");

        assertThat(only().subject()).hasToString("ovs-volumedriver_vp1");
    }

    @Test
    void aStaleMountIsLeftToAPerson() {
        cluster.nodes.get("e1").vpools = Map.of("vp1", MountStatus.STALE, "vp2", MountStatus.MOUNTED);

        assertThat(only().state()).startsWith("stale");
        assertThat(only().mayPass()).isFalse();
        assertThat(only().repairs()).isEmpty();
    }

    private void probe(VPoolProbeOutcome outcome) {
        cluster.probes.put(at("e1"), Map.of("vp1", read(outcome)));
    }

    @Test
    void aProbeThatWorkedIsNoFinding() {
        probe(new VPoolProbeOutcome.Works());

        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void eachFailureOfAProbeIsAFault() {
        probe(new VPoolProbeOutcome.NotMounted());
        assertThat(only().state()).isEqualTo("not mounted");

        probe(new VPoolProbeOutcome.Stale("not connected"));
        assertThat(only().state()).isEqualTo("stale: not connected");

        probe(new VPoolProbeOutcome.ProbeStepFailed("write", "No space left", List.of()));
        assertThat(only().state()).isEqualTo("failing to write: No space left");

        probe(new VPoolProbeOutcome.LeftBehind(List.of("/mnt/vp1/x"), "busy"));
        assertThat(only().subject()).hasToString("files of the probe on vp1");
        assertThat(healthy()).isFalse();
    }

    @Test
    void aHungProbeTellsOfItsFilesToo() {
        probe(new VPoolProbeOutcome.Hung("touch", List.of("/mnt/vp1/x")));

        assertThat(subjects()).containsExactly("files of the probe on vp1", "vPool vp1");
    }

    @Test
    void aProbeThatWasNotAnsweredIsNotKnown() {
        cluster.probes.put(at("e1"), Map.of("vp1", unreachable()));

        assertThat(only().severity()).isEqualTo(ProblemSeverity.UNKNOWN);
    }

    @ParameterizedTest
    @EnumSource(names = {"HALTED", "OWNER_DOWN", "ERROR"})
    void aVolumeInTroubleIsAFault(VolumeState state) {
        cluster.volumes.put("e1", read(seen(volume("vp1", "a", "vp1id-e1", state))));

        assertThat(only().subject()).hasToString("volumes of vp1");
        assertThat(only().state()).isEqualTo("the volume a is " + state.word());
        assertThat(only().repairs()).isEmpty();
    }

    @Test
    void aVolumeThatItsOwnerDoesNotRunIsStopped() {
        cluster.volumes.put("e1", read(seen(volume("vp1", "a", "vp1id-e1", VolumeState.UNREACHABLE))));

        assertThat(only().state()).isEqualTo("the volume a is stopped");
    }

    /** Clients since 6.0 name no owner for a stopped volume. */
    @Test
    void aVolumeThatNobodyRunsIsStoppedOnlyIfAllHaveSpoken() {
        cluster.volumes.put("e1", read(seen(volume("vp1", "a", "", VolumeState.NOT_LOCAL))));
        assertThat(only().state()).isEqualTo("the volume a is stopped");

        cluster.volumes.put("m1", unreachable());
        assertThat(cluster.problems()).extracting(Problem::state).contains("the volume a is unowned");
    }

    @Test
    void aTransactionLogThatCatchesUpIsANotice() {
        Volume volume = volume("vp1", "a", "vp1id-e1", VolumeState.PRESENT, "CATCHUP");
        cluster.volumes.put("e1", read(seen(volume)));

        assertThat(only().severity()).isEqualTo(ProblemSeverity.NOTICE);
    }

    @Test
    void volumesThatCannotBeListedAreNotKnown() {
        cluster.volumes.put("e1", unreachable());
        assertThat(only().severity()).isEqualTo(ProblemSeverity.UNKNOWN);

        cluster.volumes.put("e1", read(fault("vp1", VolumeState.ERROR)));
        assertThat(only().state()).isEqualTo("not listed although the volumedriver runs: why");
    }

    @Test
    void aPoolThatNobodyListsIsNotKnown() {
        cluster.volumes.replaceAll((node, reading) -> read(fault("vp2", VolumeState.ERROR)));

        assertThat(cluster.problems()).anySatisfy(p -> {
            assertThat(p.where()).isEqualTo("ovs");
            assertThat(p.state()).isEqualTo("not listed by any node");
        });
    }

    @Test
    void theGravestComesFirst() {
        cluster.silent("e1").service("m3", "ovs-arakoon-ovsdb", "failed");
        cluster.nodes.get("b1").rootFree = 5;

        assertThat(cluster.problems())
                .extracting(Problem::severity)
                .containsExactly(ProblemSeverity.FAULT, ProblemSeverity.UNKNOWN, ProblemSeverity.NOTICE);
    }

    @Test
    void aVolumeThatWasStuckBeforeIsANoticeAndOneThatWasNotIsAFault() {
        cluster.volumes.put(
                "m1",
                read(seen(
                        volume("vp1", "v1", "id-m1", VolumeState.HALTED),
                        volume("vp1", "v2", "id-m1", VolumeState.HALTED))));

        assertThat(Diagnosis.of(cluster.build(), Set.of("vp1/v1")).problems())
                .extracting(Problem::severity, Problem::state)
                .containsExactly(
                        tuple(ProblemSeverity.FAULT, "the volume v2 is halted"),
                        tuple(ProblemSeverity.NOTICE, "the volume v1 is halted as before"));
        assertThat(Diagnosis.of(cluster.build(), Set.of("vp1/v1", "vp1/v2")).healthy())
                .isTrue();
    }

    @Test
    void aKnownWatcherFaultIsANoticeButBlocksDependentRepairs() {
        cluster.service("m2", "ovs-watcher-framework", "failed").service("m2", "ovs-workers", "failed");
        Diagnosis health =
                Diagnosis.of(cluster.build(), Set.of()).withKnownProblems(Set.of("m2/ovs-watcher-framework"));

        assertThat(health.problems())
                .extracting(Problem::severity)
                .containsExactly(ProblemSeverity.FAULT, ProblemSeverity.NOTICE);
        assertThat(RepairOrder.next(health.problems(), Map.of()).batch()).isEmpty();
        assertThat(health.healthy()).isFalse();
        assertThat(health.withKnownProblems(Set.of("m2/ovs-workers")).healthy()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ovs-workers, ovs-workers",
        "vPool vp1, ovs-volumedriver_vp1",
        "volumes of vp1, ovs-volumedriver_vp1",
        "Arakoon be1-abm, ovs-arakoon-be1-abm",
        "RabbitMQ, rabbitmq-server"
    })
    void aProblemNamesTheServiceWhoseLogMayTellMore(String subject, String service) {
        assertThat(Problem.fault("m1", ProblemSubject.of(subject), "x", "y").services())
                .containsExactly(service);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clock", "root disk", "node", "disk x1", "services behind x", "Celery worker"})
    void aProblemThatIsNoServicesNamesThoseOfItsRepairs(String subject) {
        assertThat(Problem.fault("m1", ProblemSubject.of(subject), "x", "y").services())
                .isEmpty();
        assertThat(Problem.fault("m1", ProblemSubject.of(subject), "x", "y", Repair.start(at("m1"), "ovs-workers"))
                        .services())
                .containsExactly("ovs-workers");
    }

    @Test
    void aProblemRefusesABlankText() {
        assertThatThrownBy(() -> Problem.fault("m1", ProblemSubject.of("x"), " ", "running"))
                .hasMessageContaining("three texts");
    }

    @Test
    void aRepairRefusesWhatIsNoNameOfAService() {
        assertThatThrownBy(() -> Repair.start(at("m1"), "a; reboot")).hasMessageContaining("a service is called");
    }
}
