package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.row.RunRows;
import io.quiesce.web.history.RunsByWord;
import io.quiesce.web.history.WordRange;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of runs and its search. Run by {@link RunsIT}. */
interface RunSearchCases extends TidyUpRuns {

    @Test
    default void findsRunsByTheBeginningsOfWords() {
        String run = start("Change the fan");
        transcript().indexStart(run, List.of(), "Change the fan of rack-9");
        String other = start("because");
        recordOutput(other, "df", "/dev/vg7/brick_a 4096\n");
        String third = start("because");
        transcript().note(third, "The rack-8 was not looked at.");
        transcript().recordDecision(third, "t", "Task_Ask", "arno", "skip", "Příliš late", "{}");

        assertThat(searchHits("text=FAN%20rack-9")).containsExactly(run);
        assertThat(searchHits("text=rack")).contains(run, third).doesNotContain(other);
        assertThat(searchHits("text=brick_")).containsExactly(other);
        assertThat(searchHits("text=vg7")).containsExactly(other);
        assertThat(searchHits("text=p%C5%99%C3%ADl")).containsExactly(third);
        assertThat(searchHits("text=fan%20brick_")).isEmpty();
        assertThat(get("aude", "/runs?text=fan%20brick_").body()).contains("No runs match.");
    }

    @Test
    default void takesALetterAloneForAWord() {
        String lettered = start("because");
        transcript().note(lettered, "Feed q is off.");
        String quick = start("because");
        transcript().note(quick, "A quick look.");

        assertThat(searchHits("text=q")).contains(lettered).doesNotContain(quick);
        assertThat(searchHits("text=qu")).contains(quick).doesNotContain(lettered);
    }

    @Test
    default void bulkAndPerRunWordSearchFindTheSameRuns() {
        List<String> runs = new ArrayList<>();
        for (String reason : List.of("rack-1 and rack-2", "shelf", "rack-3", "rack-1 on a shelf")) {
            runs.add(start(reason));
            transcript().indexStart(runs.get(runs.size() - 1), List.of(), reason);
        }
        RunsByWord atOnce = new RunsByWord(jdbc(), 1_000);
        RunsByWord oneByOne = new RunsByWord(jdbc(), 0);

        for (List<WordRange> words : List.of(
                List.of(WordRange.beginning("rack")),
                List.of(WordRange.whole("rack-1")),
                List.of(WordRange.beginning("rack"), WordRange.beginning("shelf")))) {
            assertThat(oneByOne.filter(words, runs))
                    .containsExactlyElementsOf(atOnce.filter(words, runs).toList());
        }
        assertThat(oneByOne.filter(List.of(WordRange.beginning("rack")), runs))
                .containsExactly(runs.get(0), runs.get(2), runs.get(3));
        assertThat(oneByOne.filter(List.of(WordRange.whole("rack-1")), runs)).hasSize(2);
        assertThat(oneByOne.filter(List.of(WordRange.whole("rac")), runs)).isEmpty();
    }

    @Test
    default void findsRunsByTheNodesTheyHadToDoWith() {
        String about = start("because", "ovs-lab/ovs-m7");
        transcript().indexStart(about, List.of("ovs-m7"), "because");
        String acting = start("because");
        recordingRunner(acting, new ScriptedCommandRunner().when("df").prints(""))
                .run(new Target("ovs-lab", "OVS-M7"), Command.readOnly("df", "df", Duration.ofSeconds(5)));
        String neither = start("because ovs-m7 is well");

        assertThat(searchHits("node=ovs-m7")).contains(about, acting).doesNotContain(neither);
        assertThat(searchHits("node=ovs-m")).doesNotContain(about, acting, neither);
    }

    @Test
    default void takesAnUnderscoreInAClusterNameForItself() {
        String wanted = start("because", "one_lab/n");
        // in an SQL pattern an underscore stands for any letter
        start("because", "onexlab/n");
        start("because", "onexlab");

        assertThat(searchHits("cluster=one_lab")).containsExactly(wanted);
    }

    @Test
    default void listsTheRunsOfAClusterAndItsNodesByTheirStart() {
        String earlier = finish(start("because", "by-start/n"));
        String later = start("because", "by-start");

        assertThat(searchHits("cluster=by-start")).containsExactly(later, earlier);
        assertThat(searchHits("cluster=by-start&sort=started")).containsExactly(earlier, later);
    }

    @Test
    default void findsRunsByWhetherAndHowTheyEnded() {
        String running = start("because", "by-state");
        String ended = finish(start("because", "by-state"));
        String deleted = start("because", "by-state");
        runtime().deleteProcessInstance(deleted, "wrong cluster");

        assertThat(searchHits("cluster=by-state&state=running")).containsExactly(running);
        assertThat(searchHits("cluster=by-state&state=deleted")).containsExactly(deleted);
        assertThat(searchHits("outcome=End_EverythingIsTidy")).contains(ended).doesNotContain(running, deleted);
    }

    @Test
    default void findsRunsByWhoStartedThemOrDecided() {
        String plain = finish(start("because", "by-person"));
        String decided = start("because", "by-person");
        transcript().recordDecision(decided, "t", "Task_Ask", "arno", "skip", "", "{}");

        assertThat(searchHits("cluster=by-person&person=arno")).containsExactly(decided);
        assertThat(searchHits("cluster=by-person&person=olga")).containsExactly(decided, plain);
    }

    @Test
    default void findsRunsByTheirOwnRunbookAndItsVersion() {
        String ended = finish(start("because", "by-runbook"));
        String running = start("because", "by-runbook");

        assertThat(searchHits("cluster=by-runbook&runbook=tidy-up&version=1")).containsExactly(running, ended);
        assertThat(searchHits("cluster=by-runbook&version=2")).isEmpty();
        assertThat(searchHits("runbook=sweep")).as("a called process").isEmpty();
    }

    @Test
    default void aPeriodIncludesItsBeginningAndNotItsEnd() {
        String earlier = finish(start("because", "by-time"));
        String later = start("because", "by-time");
        String started = live("olga", later).at("/run/started").asText();

        assertThat(searchHits("cluster=by-time&from=" + started)).containsExactly(later);
        assertThat(searchHits("cluster=by-time&to=" + started)).containsExactly(earlier);
    }

    @Test
    default void findsAndOffersAnEndThatInterruptsTheRunbook() {
        String left = start("because", "alarmed");
        String tidy = start("because", "alarmed");
        runtime().createMessageCorrelation("Alarm").processInstanceId(left).correlate();
        finish(tidy);

        assertThat(searchHits("outcome=End_EverythingWasLeft&cluster=alarmed")).containsExactly(left);
        assertThat(searchHits("outcome=End_EverythingIsTidy&cluster=alarmed")).containsExactly(tidy);
        assertThat(get("aude", "/runs").body())
                .contains("<option value=\"End_EverythingWasLeft\">Everything was left</option>");
        assertThat(live("aude", left).at("/run/ending").asText()).isEqualTo("Everything was left");
    }

    @ParameterizedTest
    @ValueSource(strings = {"started", "-started", "ended", "-ended", "took", "-took", "runbook", "where", "-person"})
    default void putsRunsIntoAnyOrder(String sort) {
        String run = start("because", "in-order");

        assertThat(searchHits("cluster=in-order&sort=" + sort)).contains(run);
    }

    @Test
    default void saysWhatCannotBeSearchedFor() {
        HttpResponse<String> answer = get("aude", "/runs?state=lost");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body())
                .contains("&#39;state&#39; is &#39;lost&#39;, expected running, ended, deleted or planned.");
        assertThat(get("aude", "/runs.csv?state=lost").statusCode()).isEqualTo(400);
    }

    @Test
    default void keepsWhatWasAskedForInTheForm() {
        assertThat(get("aude", "/runs?text=fan%20%22x%22&state=ended").body())
                .contains("value=\"fan &quot;x&quot;\"", "<option value=\"ended\" selected=\"selected\">");
    }

    @Test
    default void showsRunsPageByPage() {
        List<String> runs = new ArrayList<>();
        for (int number = 0; number < 51; number++) {
            runs.add(start("because", "many"));
        }

        assertThat(searchHits("cluster=many&sort=started")).isEqualTo(runs.subList(0, 50));
        assertThat(searchHits("cluster=many&sort=started&page=2")).containsExactly(runs.get(50));
        assertThat(get("olga", "/runs?cluster=many").body()).contains("href=\"/runs?cluster=many&amp;page=2\"");
    }

    @Test
    default void findsANameWhereverItStandsInAPath() {
        String run = start("because");
        recordOutput(run, "ls", "/mnt/pond/lily-1.raw 10.7.0.9:8080\n");
        String other = start("because");
        recordOutput(other, "ls", "/mnt/pond/lily-2.raw 10.7.0.90:8080\n");

        for (String text :
                List.of("lily-1", "LILY-1.raw", "/mnt/pond/lily-1.raw", "pond/lily-1", "10.7.0.9", "10.7.0.9:8080")) {
            assertThat(searchHits("text=" + text)).as(text).containsExactly(run);
        }
        assertThat(searchHits("text=pond/lily")).containsExactly(other, run);
    }

    @Test
    default void findsNumbersThatPeopleWroteAndNoneThatHostsPrinted() {
        String run = start("because");
        transcript().indexStart(run, List.of(), "Change 48213");
        recordOutput(run, "ls", "/mnt/lake/reed.raw 77123\n");

        assertThat(searchHits("text=change+48213")).containsExactly(run);
        assertThat(searchHits("text=77123")).isEmpty();
        assertThat(get("aude", "/runs?text=77123").body())
                .contains("Numbers are found in reasons, comments and notes, not in commands and output.");
    }

    @Test
    default void anInvalidSearchKeepsItsInputAndListsNoRuns() {
        String run = start("because", "refused-lab");

        HttpResponse<String> answer = get("aude", "/runs?cluster=refused-lab&person=olga&version=one&to=2026-01-31");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body())
                .contains("value=\"refused-lab\"", "value=\"olga\"", "value=\"one\"", "2026-02-01T00:00:00Z")
                .doesNotContain(run, "No runs match.", "Nothing has been run yet.");
    }

    @Test
    default void offersNoPageAfterTheLastOfMoreRunsThanAreCounted() {
        String run = start("because", "crowd");
        for (int number = 1; number < 1_050; number++) {
            jdbc().sql("""
                            insert into run (id, is_turn, definition_id, runbook, place, cluster, node, kind,
                                routine, reason, state, started_at)
                            select :id, is_turn, definition_id, runbook, place, cluster, node, kind,
                                routine, reason, state, started_at
                            from run where id = :run""").params(Map.of("id", "crowd" + number, "run", run)).update();
        }
        try {
            assertThat(get("aude", "/runs?cluster=crowd&page=20").body()).contains("rel=\"next\"");
            assertThat(get("aude", "/runs?cluster=crowd&page=21").body())
                    .contains("more than 1000")
                    .doesNotContain("rel=\"next\"");
            assertThat(get("aude", "/runs?cluster=crowd&page=22").body())
                    .contains("There is no page <span>22</span>.", "<a href=\"/runs?cluster=crowd\">")
                    .doesNotContain("No runs match.");
        } finally {
            execute("delete from run where id like 'crowd%'");
        }
    }

    @Test
    default void givesTheFormTheMomentsThatWereMeant() {
        assertThat(get("aude", "/runs?from=2026-01-31&to=2026-01-31").body())
                .contains("name=\"from\" data-moment=\"2026-01-31T00:00:00Z\"")
                .contains("name=\"to\" data-moment=\"2026-02-01T00:00:00Z\"");
    }

    @Test
    default void keepsARemovedRunbookOrOutcomeSelected() {
        assertThat(get("aude", "/runs?runbook=tidy-up-once&outcome=End_OfOldTimes")
                        .body())
                .contains("<option value=\"tidy-up-once\" selected=\"selected\">tidy-up-once</option>")
                .contains("<option value=\"End_OfOldTimes\" selected=\"selected\">End_OfOldTimes</option>");
        assertThat(get("aude", "/runs?runbook=tidy-up&outcome=End_EverythingIsTidy")
                        .body())
                .containsOnlyOnce("<option value=\"tidy-up\"")
                .containsOnlyOnce("<option value=\"End_EverythingIsTidy\"");
    }

    @Test
    default void findsRunsByWhoAbortedOrDeletedThem() {
        person("omar", "operator");
        grant("omar", Resources.PROCESS_INSTANCE, Permissions.DELETE);
        String aborted = start("because", "left-early");
        abort("omar", aborted, "{\"reason\":\"the night shift is over\"}");
        String deleted = start("because", "left-early");
        lease(deleted);
        identities().setAuthentication("omar", List.of("operator"));
        try {
            runtime().deleteProcessInstance(deleted, "wrong cluster");
        } finally {
            identities().clearAuthentication();
            bean(ClusterLocks.class).release(deleted);
        }
        start("because", "left-early");

        assertThat(searchHits("cluster=left-early&person=omar")).containsExactly(deleted, aborted);
        assertThat(searchHits("cluster=left-early&person=oma")).isEmpty();
        assertThat(searchHits("cluster=left-early&text=omar")).containsExactly(deleted, aborted);
    }

    @Test
    default void givesRunsAsATable() {
        // a spreadsheet would run this reason as a formula
        String run = start("=HYPERLINK(\"http://x\")", "as-table");

        HttpResponse<String> file = get("aude", "/runs.csv?cluster=as-table");

        assertThat(file.headers().firstValue("Content-Type")).hasValue("text/csv;charset=UTF-8");
        assertThat(file.headers().firstValue("Content-Disposition")).hasValue("attachment; filename=\"runs.csv\"");
        assertThat(file.body().lines().toList())
                .hasSize(2)
                .element(1)
                .asString()
                .startsWith(run + ",tidy-up,1,Tidy up,ovs-lab,,olga,\"'=HYPERLINK(\"\"http://x\"\")\",");
    }

    @Test
    default void marksATableThatABrowserSavesAsUnicode() {
        HttpResponse<String> saved =
                send(request("aude", "/runs.csv").header("Accept", "text/html").GET());

        assertThat(saved.body()).startsWith("\uFEFFrun,");
        assertThat(get("aude", "/runs.csv").body()).startsWith("run,");
    }

    @Test
    default void theListSaysOfEachRunHowItFares() {
        String waits = start("because", "faring");
        String tidy = finish(start("because", "faring"));
        String left = start("because", "faring");
        runtime().createMessageCorrelation("Alarm").processInstanceId(left).correlate();
        String deleted = start("because", "faring");
        runtime().deleteProcessInstance(deleted, "wrong cluster");
        String stuck = start("because", "faring");
        breakStep(stuck, "no broom");

        String list = get("aude", "/runs?cluster=faring").body();

        assertThat(row(list, waits)).contains("q-tone-waits", ">Waiting for an answer<");
        assertThat(row(list, tidy)).contains("q-tone-good", ">Done<", ">Everything is tidy<");
        assertThat(row(list, left)).contains("q-tone-over", ">Ended<", ">Everything was left<");
        assertThat(row(list, deleted)).contains("q-tone-bad", ">Aborted<", ">Deleted: wrong cluster<");
        assertThat(row(list, stuck)).contains("q-tone-bad", ">Stuck<", ">A step is stuck<");
    }

    @Test
    default void anEmptyListLeadsNobodyToAPageThatRefusesThem() {
        execute("delete from run");
        try {
            assertThat(get("aude", "/runs").body())
                    .contains("Nothing has been run yet.")
                    .doesNotContain("/camunda/app/tasklist/", "Runbooks are started");
            assertThat(get("olga", "/runs").body())
                    .contains("Runbooks are started on <a href=\"/\">the front page</a>");
        } finally {
            new RunRows(jdbc()).rebuild();
        }
    }

    @Test
    default void givesNoTableOfRunsThatCannotBeRead() {
        start("because");

        execute("alter table run rename to run_elsewhere");
        try {
            assertThat(get("aude", "/runs.csv").statusCode()).isEqualTo(500);
        } finally {
            execute("alter table run_elsewhere rename to run");
        }
    }

    private static String row(String list, String run) {
        String rest = list.substring(list.indexOf("/runs/" + run));
        return rest.substring(0, rest.indexOf("</tr>"));
    }
}
