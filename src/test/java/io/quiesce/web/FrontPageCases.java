package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.Plans;
import io.quiesce.support.Part;
import io.quiesce.web.history.ClusterHistory;
import io.quiesce.web.overview.Overview;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.camunda.bpm.engine.HistoryService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The front page. Run by {@link RunsIT}. */
interface FrontPageCases extends TidyUpRuns {

    @Test
    default void frontPageShowsEditorsDeploymentsButNoRuns() {
        String run = start("the true reason", "ovs-lab/ovs-m1");
        breakStep(run, "no broom");

        HttpResponse<String> front = get("edda", "/");

        assertThat(front.statusCode()).isEqualTo(200);
        assertThat(front.body()).contains("All runbooks in folders are deployed.", ">edda</button>");
        assertThat(front.body())
                .doesNotContain(run, "the true reason", "no broom", "Ask somebody", "olga", "ovs-lab")
                .doesNotContain("href=\"/runs/", "/camunda/app/tasklist/");
    }

    @Test
    default void frontPageShowsNamesOfStepsAndStacksNotIds() {
        String run = start("because", "ovs-lab/ovs-m1");
        breakStep(run, "no broom");

        assertThat(get("aude", "/").body())
                .contains("/runs/" + run, "<span>Ask somebody</span> since", ">Open vStorage<")
                .doesNotContain("All runbooks in folders are deployed.", "Task_Ask", ">open-vstorage<");
    }

    @Test
    default void frontPageRefusesPeopleOfOtherGroups() {
        person("gus", "guest");

        HttpResponse<String> front = get("gus", "/");

        assertThat(front.statusCode()).isEqualTo(403);
        assertThat(front.body())
                .contains("Only operators, approvers, auditors, editors and administrators may view this page.");
    }

    @Test
    default void showsAnActiveRunWithItsQuestionAndItsFailure() {
        String run = start("because", "ovs-lab/ovs-m1");
        breakStep(run, "no broom <b>anywhere</b>");

        // other tests leave older questions open
        String front = get("olga", "/?all=true").body();

        assertThat(front)
                .contains("href=\"/runs/" + run + "#questions\"", "href=\"/runs/" + run + "\"")
                .contains("no broom &lt;b&gt;anywhere&lt;/b&gt;");
    }

    @Test
    default void offersRunbooksOnlyToThoseWhoMayStartThem() {
        String front = get("olga", "/?all=true").body();

        assertThat(front)
                .contains("href=\"/start/open-vstorage-restart?cluster=ovs-lab\"")
                .contains(
                        "Powers on the nodes that are off, and starts the virtual machines that Quiesce has stopped.");
        assertThat(front).doesNotContain("/start/sweep");
        assertThat(get("aude", "/").body()).doesNotContain("/start/", "/clusters/check");
    }

    @Tag(Part.POSTGRESQL)
    @Test
    default void frontPageListsTheLongestWaitsAndCountsTheRest() {
        String first = start("because");
        execute("update ACT_RU_TASK set CREATE_TIME_ = '2020-01-01 00:00:00' where PROC_INST_ID_ = ?", first);
        breakStep(first, "the oldest broom");
        execute(
                "update ACT_RU_INCIDENT set INCIDENT_TIMESTAMP_ = '2020-01-01 00:00:00' where PROC_INST_ID_ = ?",
                first);
        for (int i = 0; i < 51; i++) {
            String run = start("because");
            breakStep(run, "no broom");
        }

        String front = get("arno", "/").body();

        assertThat(front.indexOf("#questions"))
                .as("the first of the questions")
                .isEqualTo(front.indexOf(first + "#questions") + first.length())
                .isPositive();
        assertThat(front.indexOf("q-warn"))
                .as("the first of what is stuck")
                .isEqualTo(front.indexOf("q-warn\">the oldest broom"))
                .isPositive();
        assertThat(front).containsPattern("(?s)(href=\"/\\?all=true\">\\d+ more</a>.*){2}");
        assertThat(get("arno", "/?all=true").body())
                .contains("href=\"/runs/" + first + "\"")
                .doesNotContain(" more</a>");
    }

    @Test
    default void frontPageShowsTheHolderAndStateOfACluster() {
        finish(start("because"));
        String ended = finish(start("because", "ovs-lab/ovs-m1"));
        assertThat(get("aude", "/").body()).contains("Not checked yet", ">ovs-m1: Everything is tidy</a>");
        String run = start("because");
        lease(run);
        try {
            String front = get("aude", "/").body();
            assertThat(front)
                    .contains(">“Tidy up” is waiting for an answer</span>", ">olga, for ")
                    .contains("href=\"/runs/" + ended + "\">ovs-lab/ovs-m1: Everything is tidy</a>")
                    .doesNotContain("Effect unknown");

            bean(ClusterLocks.class).keepAsEffectUnknown(run);
            assertThat(get("aude", "/").body()).contains("Effect unknown");
        } finally {
            bean(ClusterLocks.class).release(run);
        }
    }

    @Test
    default void clusterStateIsUnknownAfterARunWasDeleted() {
        String ended = finish(start("because"));
        String deleted = start("because");
        runtime().deleteProcessInstance(deleted, "not wanted");

        assertThat(get("aude", "/").body())
                .contains("href=\"/runs/" + deleted + "\">A run was deleted</a>")
                .doesNotContain("href=\"/runs/" + ended + "\">Everything is tidy");
    }

    @Test
    default void repeatedRunsDoNotPushOutAnEarlierOne(@Autowired ClusterHistory clusterHistory) {
        String earlier = start("because");
        runtime().deleteProcessInstance(earlier, "not wanted");
        for (int i = 0; i < 5; i++) {
            finish(start("because"));
        }

        assertThat(clusterHistory.endedRuns("ovs-lab", 5).get("ovs-lab")).contains(earlier);
    }

    @Tag(Part.POSTGRESQL)
    @Test
    default void laterRunsDoNotHideAStoppedServer() {
        String stop = finish(start("because", "ovs-lab/ovs-m1"));
        try {
            // this application has no hosts, so the row is rewritten to that of a stop
            execute(
                    "update run set runbook = 'open-vstorage-stop-server', outcome = 'End_ServerIsOff' where id = ?",
                    stop);
            String offerToRestart = "href=\"/runs/" + stop + "/next\"";
            for (int later = 0; later < 23; later++) {
                assertThat(get("olga", "/").body()).as("after %d runs", later).contains(offerToRestart);
                finish(start("because", "ovs-lab/other-" + later));
            }
        } finally {
            bean(HistoryService.class).deleteHistoricProcessInstance(stop);
        }
    }

    @Test
    default void clusterStateIgnoresAnUnapprovedRunUnlessItActed() {
        String ended = finish(start("because"));
        String rejected = start("because");
        bean(Plans.class).save(rejected, "ovs-lab", "hash", "{}", "surveyEnvironment");
        recordOutput(rejected, "df", "");
        runtime().deleteProcessInstance(rejected, "not wanted");

        assertThat(get("aude", "/").body()).contains("href=\"/runs/" + ended + "\">Everything is tidy</a>");

        execute("update command set kind = 'act' where root_id = ?", rejected);
        assertThat(get("aude", "/").body()).contains("href=\"/runs/" + rejected + "\">A run was deleted");
    }

    @Test
    default void showsAClusterAsHeldWhenTheHistoryOfItsRunIsGone() {
        lease("gone-with-history");
        bean(ClusterLocks.class).keepAsEffectUnknown("gone-with-history");
        try {
            assertThat(get("olga", "/").body())
                    .contains("Effect unknown", ">olga, for ")
                    .doesNotContain("/start/");
        } finally {
            bean(ClusterLocks.class).release("gone-with-history");
        }
    }

    @Test
    default void thePageOfQuestionsAndTheBarHaveTheOpenOnes() {
        String run = start("because");

        assertThat(get("arno", "/questions?all=true").body())
                .contains("href=\"/runs/" + run + "#questions\"")
                .containsPattern("aria-current=\"page\">Questions<span class=\"q-open\"> [1-9]");
        assertThat(get("edda", "/questions").statusCode()).isEqualTo(403);
    }

    @Test
    default void theBarTellsAStrangerNothing() {
        start("because");

        String bar = send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/bar?page=/lab")))
                .body();

        assertThat(bar).contains("href=\"/login?to=/lab\"").doesNotContain("Questions", "q-open", "Tasklist");
        assertThat(get("aude", "/bar").body()).contains(">Cockpit<").doesNotContain(">Tasklist<", ">Admin<");
    }

    @Test
    default void aRefusedStartShowsItsFormAgainWithTheReason() {
        HttpResponse<String> page = send(request("olga", "/start/open-vstorage-shutdown")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("cluster=ovs-lab&reason=%3Cb%3Efans&drainLimit=soon&planOnly=true")));

        assertThat(page.statusCode()).isEqualTo(409);
        assertThat(page.body())
                .containsPattern("role=\"alert\">[^<]*soon")
                .contains("&lt;b&gt;fans</textarea>")
                .containsPattern("name=\"planOnly\"[^>]*checked");
    }

    @Test
    default void theStartFormIsOnlyForOperatorsAndKnownNames() {
        String form = "/start/open-vstorage-stop-server?cluster=ovs-lab&node=ovs-m1";

        assertThat(get("olga", form).body()).containsPattern("<option value=\"ovs-m1\"\\s+selected");
        assertThat(get("arno", form).statusCode()).isEqualTo(403);
        assertThat(post("arno", form, "").statusCode()).isEqualTo(403);
        assertThat(get("olga", "/start/open-vstorage-shutdown?cluster=nope").statusCode())
                .isEqualTo(404);
        assertThat(get("olga", "/start/tidy-up?cluster=ovs-lab").statusCode()).isEqualTo(400);
    }

    @Tag(Part.POSTGRESQL)
    @Test
    default void theQueriesOfTheFrontPageDoNotGrowWithTheRuns(@Autowired Overview overview) {
        int[] queries = new int[2];
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 10; i++) {
                start("because");
                finish(start("because"));
            }
            overview.frontPage(false);
            queries[round] = Queries.sentBy(() -> overview.frontPage(false));
        }

        assertThat(queries[1]).isPositive().isEqualTo(queries[0]);
    }
}
