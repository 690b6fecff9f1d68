package io.quiesce.web.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.row.RunState;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookVersion;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunCsvTest {

    private static final Instant STARTED = Instant.parse("2026-03-14T02:00:00.123Z");

    private static String written(String reason) throws IOException {
        StringWriter out = new StringWriter();
        new RunCsv(out, ZoneId.of("Europe/Brussels"))
                .add(
                        List.of(new RunFacts(
                                "r-1",
                                new RunbookVersion("d-1", "vxvm-rejoin", "Rejoin node", 3),
                                "vx-lab",
                                "vx-3",
                                "olga",
                                reason,
                                STARTED,
                                STARTED.plusSeconds(61),
                                "End_NodeIsBack",
                                "Node is back",
                                List.of(),
                                RunState.ended)),
                        Map.of("r-1", "arno"));
        return out.toString();
    }

    @Test
    void aRunIsALine() throws IOException {
        assertThat(written("fan is changed"))
                .isEqualTo(
                        "run,runbook,version,name,cluster,node,person,reason,started,ended,state,outcome,ending,approver,seconds,"
                                + "started_local,ended_local,zone\r\n"
                                + "r-1,vxvm-rejoin,3,Rejoin node,vx-lab,vx-3,olga,fan is changed,2026-03-14T02:00:00Z,"
                                + "2026-03-14T02:01:01Z,ended,End_NodeIsBack,Node is back,arno,61,"
                                + "2026-03-14 03:00:00,2026-03-14 03:01:01,Europe/Brussels\r\n");
    }

    @Test
    void quotesCellsWithCommasQuotesOrLineBreaks() throws IOException {
        assertThat(written("one, \"two\"\nthree")).contains(",\"one, \"\"two\"\"\nthree\",");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=HYPERLINK(1)", "+1", "-1", "@SUM(A1)", " =1", "\t1", "\r1", "\n1"})
    void noCellIsAFormula(String reason) {
        assertThat(RunCsv.withoutFormula(reason)).isEqualTo("'" + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {";", "\t", "\r", "\n"})
    void noPartOfACellIsAFormulaForASpreadsheetThatSplitsIt(String delimiter) {
        assertThat(RunCsv.withoutFormula("ok|=1+1|x| @A1|\"-1".replace("|", delimiter)))
                .isEqualTo("ok|'=1+1|x|' @A1|'\"-1".replace("|", delimiter));
        assertThat(RunCsv.withoutFormula(delimiter + "=1")).endsWith(delimiter + "'=1");
    }

    @Test
    void aReasonWithSemicolonsCarriesNoFormula() throws IOException {
        assertThat(written("ok;=1+1;x")).contains(",ok;'=1+1;x,");
    }

    @Test
    void anOrdinaryCellStaysAsItIs() {
        assertThat(RunCsv.withoutFormula("1 - 2 = 3")).isEqualTo("1 - 2 = 3");
        assertThat(RunCsv.withoutFormula("rack 1; row 2")).isEqualTo("rack 1; row 2");
        assertThat(RunCsv.withoutFormula("")).isEmpty();
    }
}
