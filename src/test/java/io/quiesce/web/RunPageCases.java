package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.audit.AuditKind;
import io.quiesce.run.lock.ClusterLocks;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How pages are made, and who may see them. Run by {@link RunsIT}. */
interface RunPageCases extends TidyUpRuns {

    @Test
    default void writesWhatPeopleSayIntoPagesAsText() {
        String run = start(HOSTILE);

        String page = get("olga", "/runs/" + run).body();
        String list = get("olga", "/runs").body();

        assertThat(page).contains("&lt;script&gt;alert(", "\u241b[31m").doesNotContain("<script>alert");
        assertThat(list).contains("&lt;script&gt;alert(").doesNotContain("<script>alert");
    }

    @Test
    default void saysThatThisIsALab() {
        assertThat(get("olga", "/runs/" + start("because")).body()).contains("href=\"/lab\">Lab, no real hosts");
    }

    @Test
    default void usesNoInlineStyleOrScript() {
        String page = get("olga", "/runs/" + start(HOSTILE)).body();

        assertThat(page).doesNotContain(" style=").doesNotContain(" onclick=");
    }

    @Test
    default void answersAPlainPageForARunThatIsNotThere() {
        HttpResponse<String> page = get("olga", "/runs/no-such-run");

        assertThat(page.statusCode()).isEqualTo(404);
        assertThat(page.body()).contains("There is no run &#39;no-such-run&#39;.");
        assertThat(get("olga", "/runs/no-such-run/live").statusCode()).isEqualTo(404);
    }

    @Test
    default void doesNotTakeACalledProcessForARun() {
        String run = start("because");
        complete(run, "Task_Ask");
        String called = task(run, "Task_Broom").getProcessInstanceId();

        assertThat(get("olga", "/runs/" + called + "/live").statusCode()).isEqualTo(404);
        assertThat(get("olga", "/runs/" + called).statusCode()).isEqualTo(404);
        assertThat(abort("olga", called, "{\"reason\":\"no\"}").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/runs/refused",
                "/runs/%s",
                "/runs/%s/live",
                "/runs/%s/events",
                "/runs/%s/commands",
                "/runs/%s/decisions/1",
                "/runs/%s/record.html",
                "/runs/%s/record.json",
                "/runs/%s/support-bundle.json",
                "/runs/of-task/x",
                "/runs/of-instance/x",
                "/runs/%s/commands/1/in",
                "/runs/%s/commands/1/out",
                "/runs/%s/reports/1.md",
                "/runs/%s/reports/1.zip"
            })
    default void showsNothingToPeopleOfOtherGroups(String path) {
        String run = start("because");

        HttpResponse<String> answer = get("edda", path.formatted(run));

        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("Only operators, approvers, auditors and administrators");
    }

    @Test
    default void anAuditorMayNotStartWhatFollowsARun() {
        String run = start("because");

        assertThat(post("aude", "/runs/" + run + "/next", "").statusCode()).isEqualTo(403);
    }

    @Test
    default void startsNothingWhereNoRunbookFollows() {
        String run = start("because");

        assertThat(post("olga", "/runs/" + run + "/next", "").body())
                .contains("No runbook follows the end of this run.");
        assertThat(post("olga", "/runs/nope/next", "").statusCode()).isEqualTo(404);
    }

    @Test
    default void anAuditorMayNotStartARemedyOrRepeatARun() {
        assertThat(post("aude", "/runs/remedy?cluster=ovs-lab&runbook=open-vstorage-restart", "")
                        .statusCode())
                .isEqualTo(403);
        assertThat(post("aude", "/runs/" + start("because") + "/again", "").statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster=nowhere&runbook=open-vstorage-restart, 404, nowhere",
        "cluster=ovs-lab&runbook=tidy-up, 400, tidy-up",
        "cluster=ovs-lab&runbook=open-vstorage-restart&node=ce-1, 400, ce-1",
        "cluster=ovs-lab, 400, runbook"
    })
    default void refusesARemedyThatDoesNotFitItsCluster(String query, int status, String named) {
        HttpResponse<String> answer = post("olga", "/runs/remedy?" + query, "");

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).contains("&#39;" + named + "&#39;");
    }

    @Test
    default void aStartThatTheEngineRefusesIsRecordedOnce() {
        String holder = start("because");
        lease(holder);
        try {
            long before = refusalsInAuditLog();

            HttpResponse<String> page = post("olga", "/runs/remedy?cluster=ovs-lab&runbook=open-vstorage-restart", "");

            assertThat(page.statusCode()).isEqualTo(409);
            assertThat(refusalsInAuditLog()).isEqualTo(before + 1);
        } finally {
            bean(ClusterLocks.class).release(holder);
        }
    }

    private long refusalsInAuditLog() {
        return jdbc().sql("select count(*) from audit_event where kind = ?")
                .param(AuditKind.REFUSED.value())
                .query(Long.class)
                .single();
    }

    @Test
    default void doesNotRepeatARunThatIsAtWork() {
        assertThat(post("olga", "/runs/" + start("because") + "/again", "").statusCode())
                .isEqualTo(409);
    }

    /** Without an icon link, a browser requests {@code /favicon.ico}, which does not exist. */
    @ParameterizedTest
    @ValueSource(strings = {"/", "/login", "/runs", "/runs/no-such-run"})
    default void namesAnIconOnEachPage(String page) {
        assertThat(get("olga", page).body()).containsPattern("<link rel=\"icon\" [^>]*href=\"/assets/runs/icon.svg\">");
    }

    @Test
    default void givesCockpitOurNameAndTheTab() {
        String cockpit = "/camunda/app/cockpit/scripts/";

        assertThat(get("aude", cockpit + "config.js").body()).contains("name: 'Quiesce'", "commands/commands.js");
        assertThat(get("aude", cockpit + "commands/commands.js").body())
                .contains("cockpit.processInstance.runtime.tab");
    }

    @Test
    default void givesTasklistOurNameAndTheTab() {
        String tasklist = "/camunda/app/tasklist/scripts/";

        assertThat(get("olga", tasklist + "config.js").body()).contains("name: 'Quiesce'", "live-run/live-run.js");
        assertThat(get("olga", tasklist + "live-run/live-run.js").body())
                .contains("pluginPoint: 'tasklist.task.detail'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "runs/run.js",
                "runs/run.css",
                "runs/icon.svg",
                "vendor/bpmn-js/bpmn-navigated-viewer.production.min.js",
                "vendor/bpmn-js/LICENSE",
                "vendor/uplot/uPlot.iife.min.js"
            })
    default void servesWhatThePagesAreDrawnWith(String asset) {
        assertThat(get("olga", "/assets/" + asset).statusCode()).isEqualTo(200);
    }
}
