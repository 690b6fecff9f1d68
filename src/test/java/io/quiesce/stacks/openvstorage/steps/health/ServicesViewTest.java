package io.quiesce.stacks.openvstorage.steps.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.health.ProblemSubject;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServicesViewTest {

    private static final Instant AT = Instant.parse("2026-03-14T03:20:00Z");

    private static Problem problem(ProblemSeverity severity, String subject, String state) {
        return new Problem(severity, "m1", ProblemSubject.of(subject), state, "running", false, List.of());
    }

    @Test
    void saysHowManyServicesAreDownAndWhatElseIsWrong() {
        List<Problem> problems = List.of(
                problem(ProblemSeverity.FAULT, "nginx", "stopped"),
                problem(ProblemSeverity.UNKNOWN, "queues", "not listed"),
                problem(ProblemSeverity.NOTICE, "clock", "1 s off"));

        ServicesView view = ServicesView.of(problems, AT, "", AfterHealthCheck.END);

        assertThat(view.headline()).isEqualTo("1 service is down, 1 thing could not be checked");
        assertThat(view.at()).isEqualTo("2026-03-14 03:20:00 UTC");
        assertThat(view.rows())
                .extracting(ServicesView.ProblemRow::subject)
                .containsExactly("nginx", "queues", "clock");
    }

    @Test
    void countsWhatIsNoServiceByItself() {
        Problem service = problem(ProblemSeverity.FAULT, "nginx", "stopped");
        Problem disk = problem(ProblemSeverity.FAULT, "disk x1", "not mounted");
        Problem clock = problem(ProblemSeverity.FAULT, "clock", "off");

        assertThat(ServicesView.headline(List.of(service))).isEqualTo("1 service is down");
        assertThat(ServicesView.headline(List.of(disk))).isEqualTo("the health check has found 1 problem");
        assertThat(ServicesView.headline(List.of(service, service, disk, clock)))
                .isEqualTo("2 services are down, 2 other problems");
    }

    @Test
    void callsAnEnvironmentWithNoticesAloneHealthy() {
        assertThat(ServicesView.of(
                                List.of(problem(ProblemSeverity.NOTICE, "clock", "1 s off")),
                                AT,
                                "",
                                AfterHealthCheck.END)
                        .headline())
                .isEqualTo("services and vPools are healthy");
    }

    @Test
    void keepsWhatAFormShowsWithinBounds() {
        List<Problem> many = Collections.nCopies(500, problem(ProblemSeverity.FAULT, "nginx", "x".repeat(5000)));

        ServicesView view = ServicesView.of(many, AT, "y".repeat(50_000), AfterHealthCheck.END);

        assertThat(view.rows())
                .hasSize(200)
                .allSatisfy(row -> assertThat(row.state()).hasSize(400).endsWith("…"));
        assertThat(view.logs()).hasSize(12_000).endsWith("…");
    }

    @Test
    void headsADeadVPoolAsSuchAndListsCausesFirst() {
        List<Problem> problems = Stream.of("ovs-workers", "volumes of vp", "vPool vp", "ovs-albaproxy_vp")
                .map(subject -> problem(ProblemSeverity.FAULT, subject, "dead"))
                .toList();

        ServicesView view = ServicesView.of(problems, AT, "", AfterHealthCheck.END);

        assertThat(view.headline()).isEqualTo("vPool vp does not work on m1, 2 services are down, 1 other problem");
        assertThat(view.advice()).contains("unmount");
        assertThat(view.rows())
                .extracting(ServicesView.ProblemRow::subject)
                .containsExactly("ovs-albaproxy_vp", "vPool vp", "volumes of vp", "ovs-workers");
    }
}
