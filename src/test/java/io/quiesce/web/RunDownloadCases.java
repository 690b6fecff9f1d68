package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.record.transcript.BugReportText;
import io.quiesce.record.transcript.BugReports;
import io.quiesce.record.transcript.Sample;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.Test;

/** The files of a run: its record, its bug reports and its diagrams. Run by {@link RunsIT}. */
interface RunDownloadCases extends TidyUpRuns {

    @Test
    default void givesTheSupportBundleOfARun() {
        String run = start("because");
        recordOutput(run, "list", "17 left\n");
        recordOutput(run, "list", "4 left\n");

        JsonNode bundle = json("aude", "/runs/" + run + "/support-bundle.json");

        assertThat(bundle.at("/runs/0/id").asText()).isEqualTo(run);
        assertThat(bundle.path("commands").findValuesAsText("out")).containsExactly("17 left\n", "4 left\n");
        assertThat(bundle.at("/omitted/commands").asInt(-1)).isZero();
    }

    @Test
    default void givesTheRecordOfARunAsJson() {
        String run = runFullOfMarkup();

        HttpResponse<String> file = get("aude", "/runs/" + run + "/record.json");

        JsonNode record = parsed(file.body());
        assertThat(record.at("/run/run/reason").asText()).isEqualTo(HOSTILE);
        assertThat(record.at("/madeFor").asText()).isEqualTo("aude");
        assertThat(record.at("/commands/1/out/text").asText()).hasSizeGreaterThan(9000);
        assertThat(record.at("/commands/1/out/sha256").asText()).hasSize(64);
        assertThat(record.at("/drains/0/samples")).hasSize(4);
        assertThat(record.at("/shown").findValuesAsText("failure")).containsExactly("<b>");
        assertThat(record.at("/path").findValuesAsText("flow"))
                .startsWith("Flow_TidyUp_Before", "Flow_Before_Ask", "Flow_Ask_Sweep");
        assertThat(record.at("/diagrams"))
                .hasSize(2)
                .allSatisfy(diagram -> assertThat(diagram.asText()).contains("definitions"));
        assertThat(file.headers().firstValue("Content-Disposition").orElse(""))
                .isEqualTo("attachment; filename=\"tidy-up-ovs-lab-%s.json\"".formatted(run));
    }

    @Test
    default void theRecordHoldsTheCommandsOfAllBatchesInOrder() {
        String run = start("because");
        var lines = IntStream.range(0, 20).mapToObj(number -> "show" + number).toList();
        lines.forEach(line -> recordOutput(run, line, "done"));

        JsonNode record = json("aude", "/runs/" + run + "/record.json");

        assertThat(record.at("/commands").findValuesAsText("line")).isEqualTo(lines);
    }

    @Test
    default void theRecordAsAPageHoldsTheSameAsTheJson() {
        String run = runFullOfMarkup();

        JsonNode record = json("aude", "/runs/" + run + "/record.json");
        HttpResponse<String> page = get("aude", "/runs/" + run + "/record.html");

        Matcher held = Pattern.compile("<script type=\"application/json\" id=\"record\">(.*?)</script>", Pattern.DOTALL)
                .matcher(page.body());
        assertThat(held.find()).isTrue();
        JsonNode inPage = parsed(held.group(1));
        ((ObjectNode) record).remove("made");
        ((ObjectNode) inPage).remove("made");
        assertThat(inPage).isEqualTo(record);
    }

    @Test
    default void theRecordAsAPageRunsNoScriptOfAHost() {
        String run = runFullOfMarkup();

        HttpResponse<String> page = get("aude", "/runs/" + run + "/record.html");

        assertThat(page.headers().firstValue("Content-Security-Policy")).hasValue("sandbox; default-src 'none'");
        assertThat(page.body().contains("content=\"default-src &#39;none&#39;; img-src data:"))
                .as("a policy in the page")
                .isTrue();
        assertThat(page.body().contains("<script>alert"))
                .as("a script of a host")
                .isFalse();
    }

    @Test
    default void theRecordAsAPageNamesItsTimeZone() {
        String run = start("because");
        HttpResponse<String> page = get("aude", "/runs/" + run + "/record.html");

        assertThat(Pattern.compile(">All times are in [A-Z]")
                        .matcher(page.body())
                        .find())
                .as("the zone, which no clock says in a file")
                .isTrue();
    }

    @Test
    default void offersBugReportsAsFilesAndTheNewestFirst() {
        String run = start("because");
        keepReport(run, "m1 is ill", "node-1 is ill");
        keepReport(run, HOSTILE, "node-1 is still ill");

        JsonNode live = live("aude", run);
        HttpResponse<String> markdown = get("aude", "/runs/" + run + "/reports/1.md");
        HttpResponse<String> masked = get("aude", "/runs/" + run + "/reports/1.md?masked=true");

        assertThat(live.at("/reports").findValuesAsText("number")).containsExactly("2", "1");
        assertThat(live.at("/reports/0/title").asText()).isEqualTo(HOSTILE);
        assertThat(markdown.body()).isEqualTo("m1 is ill");
        assertThat(markdown.headers().firstValue("Content-Type")).hasValue("text/markdown;charset=UTF-8");
        assertThat(markdown.headers().firstValue("Content-Disposition"))
                .hasValue("attachment; filename=\"bug-report-1.md\"");
        assertThat(markdown.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
        assertThat(masked.body()).isEqualTo("node-1 is ill");
    }

    @Test
    default void packsABugReportWithItsLogs() throws IOException {
        String run = start("because");
        keepReport(run, "m1 is ill", "node-1 is ill");
        keepReport(run, HOSTILE, "node-1 is still ill");

        HttpResponse<byte[]> archive = bytes("aude", "/runs/" + run + "/reports/2.zip?masked=true");

        assertThat(archive.headers().firstValue("Content-Type")).hasValue("application/zip");
        assertThat(archive.headers().firstValue("Content-Disposition"))
                .hasValue("attachment; filename=\"bug-report-2-masked.zip\"");
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive.body()))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo("report.md");
            assertThat(new String(zip.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo("node-1 is still ill");
            assertThat(zip.getNextEntry().getName()).isEqualTo("logs/a.log");
            assertThat(new String(zip.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo("log of node-1 is still ill");
            assertThat(zip.getNextEntry()).isNull();
        }
    }

    @Test
    default void theRecordIdentifiesEachBugReportFile() {
        String run = start("because");
        keepReport(run, "m1 is ill", "node-1 is ill");

        JsonNode files = json("aude", "/runs/" + run + "/record.json").at("/reportFiles");
        String page = get("aude", "/runs/" + run + "/record.html").body();

        assertThat(files)
                .extracting(file -> file.path("name").asText())
                .containsExactly(
                        "bug-report-1.zip", "bug-report-1.md", "bug-report-1-masked.zip", "bug-report-1-masked.md");
        assertThat(files).allSatisfy(file -> {
            HttpResponse<byte[]> download = bytes("aude", file.path("path").asText());
            assertThat(download.headers().firstValue("Content-Disposition").orElse(""))
                    .contains("\"" + file.path("name").asText() + "\"");
            assertThat(download.body()).hasSize(file.path("bytes").asInt());
            assertThat(DigestUtils.sha256Hex(download.body()))
                    .isEqualTo(file.path("sha256").asText());
        });
        assertThat(page).contains("This record has only the checksums.").doesNotContain("For an issue tracker");
    }

    @Test
    default void saysThatThereIsNoSuchBugReport() {
        String run = start("because");
        keepReport(run, "m1 is ill", "node-1 is ill");

        HttpResponse<String> unknown = get("aude", "/runs/" + run + "/reports/2.zip");
        HttpResponse<String> ofAnotherRun = get("aude", "/runs/" + start("b") + "/reports/1.md");

        assertThat(unknown.statusCode()).isEqualTo(404);
        assertThat(unknown.body()).contains("There is no bug report in this run '2'.");
        assertThat(ofAnotherRun.statusCode()).isEqualTo(404);
    }

    @Test
    default void saysWhatIsWrongInTheAddressOfABugReport() {
        String run = start("because");

        assertThat(get("aude", "/runs/" + run + "/reports/x.md").body())
                .contains("'number' is 'x', expected a number.");
        assertThat(get("aude", "/runs/" + run + "/reports/1.md?masked=perhaps").body())
                .contains("'masked' is 'perhaps', expected true or false.");
    }

    @Test
    default void givesTheDiagramsThatTheRunUsedAndNoOthers() {
        String run = start("because");
        String used = live("olga", run).at("/run/runbook/id").asText();
        String notUsed = bean(RepositoryService.class)
                .createProcessDefinitionQuery()
                .processDefinitionKey("sweep")
                .latestVersion()
                .singleResult()
                .getId();

        HttpResponse<String> diagram = get("olga", "/runs/" + run + "/diagram/" + used);

        assertThat(diagram.statusCode()).isEqualTo(200);
        assertThat(diagram.headers().firstValue("Content-Type")).hasValue("application/xml");
        assertThat(diagram.body()).contains("<bpmn:process id=\"tidy-up\"");
        assertThat(get("olga", "/runs/" + run + "/diagram/" + notUsed).statusCode())
                .isEqualTo(404);
    }

    /** A file that stops in the middle must not look like a whole one. */
    @Test
    default void breaksOffARecordThatCannotBeReadToItsEnd() {
        String run = start("because");
        recordOutput(run, "df", "4096");
        // enough data that the response has begun before the server queries the outputs
        for (int note = 0; note < 5; note++) {
            transcript().note(run, "x".repeat(4000));
        }

        execute("alter table command_output rename to command_output_elsewhere");
        try {
            assertThatThrownBy(() -> get("aude", "/runs/" + run + "/record.json"))
                    .hasCauseInstanceOf(IOException.class);
        } finally {
            execute("alter table command_output_elsewhere rename to command_output");
        }
    }

    private String runFullOfMarkup() {
        String run = start(HOSTILE);
        recordInput(run, "</script><script>alert(2)</script>");
        recordOutput(run, "show", "</script><script>alert(1)</script>" + "x".repeat(9000));
        transcript().recordDecision(run, "t", "Task_Ask", "arno", "skip", HOSTILE, "{\"failure\":\"<b>\"}");
        for (int left = 3; left >= 0; left--) {
            transcript().forRun(run).recordSample("flush", new Sample(Instant.now(), left, 3, "volumes", "[]", ""));
        }
        complete(run, "Task_Ask");
        return run;
    }

    private void keepReport(String run, String asItIs, String masked) {
        bean(BugReports.class)
                .save(
                        run,
                        Instant.EPOCH.plusSeconds(
                                bean(BugReports.class).findByRun(run).size()),
                        new BugReportText(asItIs, asItIs, Map.of("logs/a.log", "log of " + asItIs)),
                        new BugReportText(masked, masked, Map.of("logs/a.log", "log of " + masked)),
                        number -> "report " + number);
    }
}
