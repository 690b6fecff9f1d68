package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.Diagnosis;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.ServiceProblems;
import io.quiesce.stacks.openvstorage.node.Daemons;
import io.quiesce.stacks.openvstorage.node.ExpectedServices;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.Fixtures.NodeBuilder;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.ServiceStatus;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The pre-flight checks record the faults that existed before the shutdown, so that the restart can leave them alone.
 */
class PreflightReadingsTest {

    private static final Duration LONG_AGO = Duration.ofDays(3);

    private final PreflightBuilder preflight = new PreflightBuilder();

    @BeforeEach
    void allServicesRun() {
        for (String name : preflight.nodes.keySet()) {
            NodeBuilder node = preflight.nodes.get(name);
            ExpectedServices.listFor(node.build(), Set.of("vp1", "vp2"), Set.of(), FrameworkConfiguration.UNKNOWN)
                    .stream()
                    .filter(service -> !Daemons.NAMES.contains(service))
                    .filter(service ->
                            node.services.stream().noneMatch(s -> s.name().equals(service)))
                    .forEach(node::services);
            node.up = Optional.of(LONG_AGO);
            preflight.daemons.put(at(name), Map.of("memcached", running("memcached"), "nginx", running("nginx")));
        }
    }

    private static Reading<ServiceStatus> running(String daemon) {
        return read(new ServiceStatus(ServiceStatus.ServiceState.RUNNING, "is running"));
    }

    private Set<String> known() {
        return preflight.build().problemKeys();
    }

    private void down(String node, String service) {
        preflight.nodes.get(node).service(service, "stop/waiting");
    }

    @Test
    void aHealthyClusterHasNoKnownProblems() {
        assertThat(known()).isEmpty();
    }

    @Test
    void aServiceThatIsDownIsKnown() {
        down("e1", "ovs-volumedriver_vp1");

        assertThat(known()).containsExactly("e1/ovs-volumedriver_vp1");
    }

    @Test
    void aServiceBehindAnOpenGateIsKnownByItsOwnName() {
        down("e1", "ovs-workers");

        assertThat(known()).containsExactly("e1/ovs-workers");
    }

    @Test
    void aDaemonThatIsDownIsKnownOnAMaster() {
        ServiceStatus stopped = new ServiceStatus(ServiceStatus.ServiceState.STOPPED, "is not running");
        preflight.daemons.put(at("m1"), Map.of("memcached", running("memcached"), "nginx", read(stopped)));

        assertThat(known()).containsExactly("m1/nginx");
    }

    @Test
    void aNodeThatIsOffIsKnownAndOneThatIsOnlySilentIsNot() {
        preflight.readings.put(at("e1"), unreachable());
        preflight.readings.put(at("e2"), unreachable());
        preflight.off.add(at("e1"));

        assertThat(known()).contains("e1/node").noneMatch(key -> key.startsWith("e2/"));
    }

    @Test
    void aVolumeThatIsStuckIsKnown() {
        preflight.volumes("e1", volume("vp1", "v7", "e1", VolumeState.HALTED));

        assertThat(known()).containsExactly("vp1/v7");
    }

    @Test
    void aKnownProblemIsExcusedEvenIfItsStateDiffers() {
        down("e1", "ovs-workers");
        Set<String> known = known();
        preflight.nodes.get("e1").up = Optional.of(Duration.ofSeconds(10));
        PreflightReadings after = preflight.build();
        NodeBasics basics = new NodeBasics(after.facts().get(at("e1")), Map.of(), Map.of());
        Map<Target, NodeAnswers> checks = Map.of(at("e1"), Fixtures.basicsOnly(read(basics)));

        Diagnosis health = new Diagnosis(ServiceProblems.find(new ClusterAnswers(after.cluster(), checks)));

        assertThat(health.healthy()).isFalse();
        assertThat(health.withKnownProblems(known).healthy()).isTrue();
    }

    /** A role that was read from a file is equal to the constant, but another object. */
    @Test
    void aRoleIsFoundByItsWord() {
        assertThat(new Fixtures.PreflightBuilder().build().withRole(new Role("master")))
                .hasSize(3);
    }
}
