package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server moves to PostgreSQL. It runs from the jar itself, in a folder whose name is not ASCII. */
@Tag(Part.UPGRADE)
class MovedInstallationIT {

    private static final String CLUSTER = "hosts-lab";

    @TempDir
    Path directory;

    /** A shell makes the folder, because this JVM may have a locale without such letters. */
    private Forked quiesce(String... arguments) {
        String script = "d=$(printf 'my b\\303\\274cher'); mkdir -p \"$d\"; cp -n \"$1\" \"$d/q.jar\"; shift;"
                + " LC_ALL=C.UTF-8 exec \"$0\" -Xmx512m -XX:TieredStopAtLevel=1 -jar \"$d/q.jar\" \"$@\"";
        List<String> line =
                new ArrayList<>(List.of("sh", "-c", script, Launch.java(), System.getProperty("packagedJar")));
        line.addAll(List.of(arguments));
        return Forked.command(directory, "quiesce", line);
    }

    @Test
    void tokensApprovalsInAdvanceAndSealsWorkAfterTheCopy() {
        String url = Postgres.empty().url();
        String token;
        try (Forked server = quiesce("--server.port=0")) {
            int port = server.awaitPort();
            String until = LocalDate.now().plusDays(30).toString();
            token = new Desk(port, "powersupply")
                    .post("/api/v1/tokens", Map.of("name", "ups", "until", until))
                    .body()
                    .path("secret")
                    .asText();
            new Desk(port, "operator")
                    .post(
                            "/in-advance?ifNotReady=go-on&reason=battery&cluster=%s&until=%s".formatted(CLUSTER, until),
                            null);
            new Desk(port, "approver").post("/in-advance/1/approve", null);
            new Desk(port, "auditor").post("/audit/verify", null);
            Forked tooEarly = quiesce("database", "copy", "--to", url);
            assertThat(tooEarly.awaitEnd()).isEqualTo(1);
            assertThat(tooEarly.output()).contains("Stop the server first");
        }

        Forked copy = quiesce("database", "copy", "--to", url);

        assertThat(copy.awaitEnd()).as(copy::output).isZero();
        assertThat(copy.output()).contains("intact up to seal", "The server now refuses");
        Forked onOldFile = quiesce("--server.port=0");
        assertThat(onOldFile.awaitEnd()).isNotZero();
        assertThat(onOldFile.output()).contains("was copied to PostgreSQL").doesNotContain("\tat ");
        try (Forked server = quiesce("--server.port=0", "--spring.datasource.url=" + url, "--quiesce.lab-pace=0.05")) {
            int port = server.awaitPort();
            Desk.Answer report = new Desk(port, "powersupply", token).post("/power-failure?cluster=" + CLUSTER, null);
            assertThat(report.status()).as(report.message()).isEqualTo(202);
            assertThat(Upgrade.endOfDrain(
                            new Run(port, report.body().at("/0/run").asText(), CLUSTER)))
                    .isEqualTo("End_HostsAreOff");
        }
    }
}
