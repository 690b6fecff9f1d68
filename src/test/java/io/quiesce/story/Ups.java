package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.steps.machines.HostWatch;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;

/** The power supply of a story, the two people who approve in advance, and the timers that Quiesce has for both. */
public final class Ups {

    private static final String PATH = "/power-failure?cluster=";

    private final ApplicationContext beans;
    private final int port;
    private final JdbcClient jdbc;

    public Ups(ApplicationContext beans, int port) {
        this.beans = beans;
        this.port = port;
        this.jdbc = beans.getBean(JdbcClient.class);
    }

    /** Forgets all approvals, reports and alarms. */
    public void reset() {
        List.of(
                        "approval_in_advance",
                        "power_failure",
                        "power_failure_run",
                        "yielding_run",
                        "power_outlook",
                        "notice",
                        "matter where kind in ('ALARM', 'MESSAGE')")
                .forEach(rows -> jdbc.sql("delete from " + rows).update());
        restartEngine();
    }

    /** @param fields such as {@code cluster=ceph&ifNotReady=go-on} */
    public void approveInAdvance(String fields) {
        LocalDate until = LocalDate.ofInstant(beans.getBean(Clock.class).instant(), ZoneOffset.UTC)
                .plusDays(30);
        Desk.Answer asked = new Desk(port, "operator")
                .post("/in-advance?%s&reason=batteries&until=%s".formatted(fields, until), null);
        assertThat(asked.status()).as(asked.message()).isEqualTo(302);
        long no = jdbc.sql("select no from approval_in_advance where approved_by is null")
                .query(Long.class)
                .single();
        new Desk(port, "approver").post("/in-advance/" + no + "/approve", null);
    }

    /** Returns the outcome for the cluster or site. */
    public JsonNode report(String name) {
        return desk().post(PATH + name, null).body().path(0);
    }

    public String stateAfterReport(String name) {
        return report(name).path("state").asText();
    }

    public void reportBack(String name) {
        reportBack(name, true);
    }

    public void reportBack(String name, boolean keepsLoad) {
        assertThat(desk().delete(PATH + name + "&keepsLoad=" + keepsLoad).ok()).isTrue();
    }

    public JsonNode readiness(String name) {
        return desk().get(PATH + name).body().path(0);
    }

    public Desk desk() {
        return new Desk(port, "powersupply");
    }

    /** Does what the timers do each second. */
    public void poll() {
        Object loop = beans.getBean("batteryLoop");
        List<String> open = ReflectionTestUtils.invokeMethod(loop, "open");
        open.forEach(name -> ReflectionTestUtils.invokeMethod(loop, "run", name, false));
    }

    /** Leaves Quiesce only what its database knows about a power failure. */
    public void restartEngine() {
        HostWatch watch = beans.getBean(HostWatch.class);
        ReflectionTestUtils.setField(watch, "since", beans.getBean(Clock.class).instant());
        List.of("probed", "explainedBoots")
                .forEach(memory -> ((Map<?, ?>) ReflectionTestUtils.getField(watch, memory)).clear());
    }

    public void startOutlook() {
        ReflectionTestUtils.invokeMethod(beans.getBean("outlooks"), "startWhatIsDue");
    }
}
