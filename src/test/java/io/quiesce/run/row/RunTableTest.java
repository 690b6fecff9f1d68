package io.quiesce.run.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.StoreFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionTemplate;

class RunTableTest extends StoreFixture {

    @Test
    void derivesTheRowFromTheHistory() {
        createEngineTables();
        String id = "0123abcd-1";
        insert(
                "ACT_HI_PROCINST",
                "ID_, PROC_DEF_KEY_, BUSINESS_KEY_, START_USER_ID_, END_TIME_, END_ACT_ID_",
                id,
                "reboot",
                "east/n1",
                "olga",
                NOW,
                "End_Done");
        jdbc.sql(
                        "update ACT_HI_PROCINST set START_TIME_ = '2026-03-01 03:00:00.123', END_TIME_ = '2026-03-01 03:00:01.123'")
                .update();
        insert(
                "ACT_HI_ACTINST",
                "PROC_INST_ID_, ACT_ID_, ACT_NAME_, ACT_TYPE_",
                id,
                "End_Done",
                "Done",
                "noneEndEvent");
        insert("ACT_HI_DETAIL", "PROC_INST_ID_, ACT_INST_ID_, NAME_, TEXT_", id, id, "cluster", "east");
        RunRows rows = new RunRows(jdbc);
        rows.rebuild();
        new TransactionTemplate(transactions).executeWithoutResult(status -> rows.markChanged(id));

        assertThat(rows.findByIds(List.of(id)).values())
                .containsExactly(new RunRow(
                        id,
                        "proc_def_id_",
                        "reboot",
                        "east/n1",
                        "east",
                        "n1",
                        "olga",
                        "",
                        RunState.ended,
                        "End_Done",
                        "Done",
                        NOW,
                        at(1)));
        assertThat(rows.findStartedSince(at(-1), List.of("east")))
                .extracting(RunRow::runbook)
                .containsExactly("reboot");
        assertThat(rows.idsShortenedTo("0123abcd")).containsExactly(id);

        jdbc.sql("delete from ACT_HI_PROCINST").update();
        new TransactionTemplate(transactions).executeWithoutResult(status -> rows.markChanged(id));
        assertThat(rows.findByIds(List.of(id))).isEmpty();
    }

    @Test
    void aPlanOnlyRunBelongsToItsStarter() {
        insert("run", "kind, person", "PLAN_ONLY", "olga");

        assertThat(new OwnPlanRuns(jdbc).contains("olga", "id")).isTrue();
        assertThat(new OwnPlanRuns(jdbc).contains("bob", "id")).isFalse();
    }

    @Test
    void aPlanOnlyRunBelowARealSiteRunIsNobodysOwn() {
        for (String site : List.of("PLAN_ONLY", "MAINTENANCE")) {
            insert("run", "id, kind, person", site, site, "olga");
            insert("run", "id, parent_id, kind, person", site + "/series", site, "PLAN_ONLY", "olga");
            insert("run", "id, parent_id, kind, person", site + "/node", site + "/series", "PLAN_ONLY", "olga");
        }

        assertThat(TestRows.texts(jdbc, "select id from run"))
                .filteredOn(id -> new OwnPlanRuns(jdbc).contains("olga", id))
                .containsExactlyInAnyOrder("PLAN_ONLY", "PLAN_ONLY/series", "PLAN_ONLY/node");
    }
}
