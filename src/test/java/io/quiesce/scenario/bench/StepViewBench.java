package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResult;
import io.quiesce.record.results.StepResults;
import io.quiesce.record.transcript.Origin;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Times a step with 10,000 commands and 1,000 volumes in a browser. The baseline is the same run's page with its diagram
 * and no step, which is what release 1.2.0 loads.
 */
class StepViewBench extends ScenarioIT {

    private static final int ROUNDS = 15;
    private static final double MAX_RATIO = 1.2;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @Autowired
    StepResults results;

    @Test
    void aLargeStepOpensAsQuicklyAsThePageWithoutIt() {
        Run run = startAndApprove();
        run.end();
        enlargeFlush(run.id());
        pages.logIn(port, "auditor", "lab");

        List<Double> baseline = new ArrayList<>();
        List<Double> step = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            baseline.add(millisUntil(run.id() + "#view=diagram", ".q-canvas .q-finished"));
            step.add(millisUntil(
                    run.id() + "#step=Call_FlushVolumes",
                    "#step:has(.q-command):has(.q-evidence .q-link:not([hidden], :empty))"));
        }

        double ratio = median(step) / median(baseline);
        System.out.printf(
                Locale.ROOT, "step %.0f ms, baseline %.0f ms, ratio %.2f%n", median(step), median(baseline), ratio);
        assertThat(ratio).isLessThan(MAX_RATIO);
    }

    private void enlargeFlush(String runId) {
        String work = jdbc.sql("select max(work_id) from command where root_id = ? and step = 'Task_SampleFlush'")
                .param(runId)
                .query(String.class)
                .single();
        jdbc.sql("""
                        insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line, input,
                            sent_at, ended_at, outcome, exit_code)
                        select x, root_id, work_id, step, person, cluster, 'ovs-' || mod(x, 100), kind, line, input,
                            sent_at, ended_at, outcome, exit_code
                        from (select * from command where work_id = ? limit 1), system_range(1, 10000)""").param(work).update();
        StepResult flush = results.findAll(runId).get(0);
        ResultRow first = flush.rows().get(0);
        List<ResultRow> rows = IntStream.range(0, 1000)
                .mapToObj(
                        number -> new ResultRow(first.key() + number, first.node(), true, first.text(), first.cells()))
                .toList();
        results.save(
                new Origin(runId, work, "Task_SampleFlush", "operator"),
                new ResultTable("flush", "Flush", "1000 volumes", flush.columns(), rows));
    }

    private double millisUntil(String address, String selector) {
        browser.driver().get("about:blank");
        // H2 would answer from its cache while the table is unchanged
        jdbc.sql("update command set person = person where no = (select max(no) from command)")
                .update();
        pages.open(port, "/runs/" + address);
        String script = """
                const [selector, done] = arguments;
                setInterval(() => document.querySelector(selector) && done(performance.now()), 5);""";
        return ((Number) browser.driver().executeAsyncScript(script, selector)).doubleValue();
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
