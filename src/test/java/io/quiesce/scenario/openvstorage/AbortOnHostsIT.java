package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Promised;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.Stubborn;
import io.quiesce.support.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** However a run is stopped, its processes on the hosts end within seconds, or the record names the host. */
@Tag(Part.LAB)
class AbortOnHostsIT extends ScenarioIT {

    private static final Logger log = LoggerFactory.getLogger(AbortOnHostsIT.class);
    private static final int SECONDS = 5;

    /** How a person stops a run. */
    enum Door {
        PAGE {
            @Override
            void open(int port, Run run) {
                onThePage(port, run);
            }
        },
        REST {
            @Override
            void open(int port, Run run) {
                assertThat(run.abort("operator", "called off").status()).isEqualTo(202);
            }
        },
        MESSAGE {
            @Override
            void open(int port, Run run) {
                Desk.Answer answer = new Desk(port, "admin")
                        .post("/engine-rest/message", Map.of("messageName", "Abort", "processInstanceId", run.id()));
                assertThat(answer.status()).as(answer.body().toString()).isEqualTo(204);
            }
        },
        COCKPIT {
            @Override
            void open(int port, Run run) {
                run.delete();
            }
        };

        abstract void open(int port, Run run);

        private static void onThePage(int port, Run run) {
            String root = "http://localhost:" + port;
            HttpClient browser =
                    HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
            assertThat(posted(
                            browser, root, "/login", "application/x-www-form-urlencoded", "user=operator&password=lab"))
                    .isEqualTo(302);
            assertThat(posted(
                            browser,
                            root,
                            "/runs/" + run.id() + "/abort",
                            "application/json",
                            "{\"reason\": \"called off\"}"))
                    .isEqualTo(202);
        }

        private static int posted(HttpClient browser, String root, String path, String type, String body) {
            try {
                return browser.send(
                                HttpRequest.newBuilder(URI.create(root + path))
                                        .header("Origin", root)
                                        .header("Content-Type", type)
                                        .POST(HttpRequest.BodyPublishers.ofString(body))
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .statusCode();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAbortEndsProcessesOnHostsWithinSeconds(Door door) {
        // the way of the abort does not depend on the stack, and two plain hosts are the cheapest to check
        LabHosts plain = new LabHosts(port, "hosts-lab");
        plain.reset();
        Run run = start("hosts-shutdown", Run.with(SHUTDOWN, "cluster", "hosts-lab"));
        run.awaitTask("Task_ApprovePlan");
        Stubborn stubborn = Stubborn.of(run, wire, "hosts-lab", plain.nodes());

        assertGone(stubborn, run, plain, () -> door.open(port, run));
    }

    @Test
    void abandoningARunEndsItsProcessesOnHostsWithinSeconds() {
        hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01"));
        Run run = startAndApprove();
        run.awaitTask("Task_DecideLongVmDrain");
        Stubborn stubborn = Stubborn.of(run, wire, cluster(), List.of("ovs-m1", "ovs-e1"));

        assertGone(stubborn, run, hosts, () -> run.decide("operator", "Task_DecideLongVmDrain", "abandon"));
    }

    private void assertGone(Stubborn stubborn, Run run, LabHosts lab, Runnable stop) {
        Instant click = Instant.now();
        stop.run();
        Duration took = Duration.between(click, stubborn.awaitGone());

        log.info("nothing was left on the hosts {} ms after the click", took.toMillis());
        assertThat(took).isLessThan(Promised.withinSeconds(SECONDS));
        await().atMost(Duration.ofSeconds(40)).until(() -> leases() == 0);
        assertThat(notes(run))
                .containsAll(lab.nodes().stream()
                        .map(node -> node + ": 0 processes left")
                        .toList());
    }

    /** A node that accepts commands and never answers delays no other node. Its open change stays on record. */
    @Test
    void anActOnASilentNodeKeepsTheClusterForAnAdministrator() {
        // retries lose their connection too, so the outcome of the change stays unknown
        hosts.fault("ovs-e1", "drops-line", Map.of("match", "v shutdown", "when", "during", "count", 100));
        Run run = startAndApprove();
        await().atMost(Duration.ofSeconds(40)).until(() -> commandCount(run, "ovs-e1", "act", "connection lost") > 0);
        hosts.fault("ovs-e1", "hangs", Map.of());
        Stubborn stubborn = Stubborn.of(run, wire, cluster(), List.of("ovs-m1"));

        Instant click = Instant.now();
        assertThat(run.abort("operator", "called off").status()).isEqualTo(202);
        Duration took = Duration.between(click, stubborn.awaitGone());

        log.info("with a node that hangs: nothing was left on the other {} ms after the click", took.toMillis());
        assertThat(took).isLessThan(Promised.withinSeconds(SECONDS));
        hosts.fault("ovs-e1", "unreachable", Map.of());
        assertThat(run.end()).isEqualTo("End_ShutdownWasAborted");
        assertThat(notes(run))
                .contains("ovs-m1: 0 processes left")
                .anyMatch(note -> note.startsWith("Left behind: ovs-e1: could not be checked for running commands"))
                .contains(
                        "Commands of this run on ovs-e1 may still be running: the cluster stays locked until an administrator has checked it.");
        assertThat(tryToStart("operator", SHUTDOWN).message()).contains("effect is unknown", run.id());
        Desk.Answer given = new Desk(port, "admin")
                .post("/runs/" + run.id() + "/give-back", Map.of("reason", "nothing runs on ovs-e1"));
        assertThat(given.status()).as(given.body().toString()).isEqualTo(200);
        assertThat(leases()).isZero();
        hosts.fix("ovs-e1", "hangs");
        hosts.fix("ovs-e1", "unreachable");
    }

    private long commandCount(Run run, String node, String kind, String outcome) {
        return jdbc.sql("select count(*) from command where root_id = ? and node = ? and kind = ? and outcome = ?")
                .params(run.id(), node, kind, outcome)
                .query(Long.class)
                .single();
    }
}
