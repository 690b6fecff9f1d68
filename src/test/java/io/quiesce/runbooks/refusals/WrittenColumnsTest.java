package io.quiesce.runbooks.refusals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WrittenColumnsTest {

    @Test
    void knowTheFieldsOfAnInsert() {
        String sql = """
                insert into ACT_ID_USER (ID_, REV_, FIRST_)
                values (
                  ?,
                  1,
                  ?
                )""";

        assertThat(WrittenColumns.parse(sql, List.of("id", "firstName")))
                .isEqualTo(Map.of("ACT_ID_USER.ID_", "id", "ACT_ID_USER.FIRST_", "firstName"));
    }

    @Test
    void knowTheFieldsOfAnUpdate() {
        assertThat(WrittenColumns.parse(
                        "update ACT_RU_TASK set REV_ = ?, NAME_= ? where ID_ = ?",
                        List.of("revisionNext", "name", "id")))
                .containsEntry("ACT_RU_TASK.NAME_", "name");
    }

    @Test
    void knowNoFieldsOfOtherStatements() {
        assertThat(WrittenColumns.parse("delete from ACT_RU_TASK where ID_ = ?", List.of("id")))
                .isEmpty();
        assertThat(WrittenColumns.parse("update T set A_ = coalesce(?, A_), B_ = ?", List.of("a", "b")))
                .as("which field is whose cannot be told")
                .isEmpty();
    }
}
