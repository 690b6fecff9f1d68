package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormPartKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the text of a question that people read in a notification, before they see the form. */
class PlainQuestionTest {

    private static TaskQuestion form(String title, List<FormPart> parts, String... choices) {
        return new TaskQuestion(
                "Task_Ask",
                true,
                "",
                title,
                parts,
                Stream.of(choices)
                        .map(label -> new OfferedChoice(label, label, "", false, false))
                        .toList(),
                "",
                List.of());
    }

    private static String sentence(String title, String... choices) {
        return PlainQuestion.of("ovs-lab", "Confirm force", form(title, List.of(), choices))
                .sentence();
    }

    @Test
    void leavesOutTheClusterSinceWhoeverShowsItNamesThat() {
        assertThat(sentence("ovs-lab: Cut the power of these virtual machines?", "Confirm", "Refuse"))
                .isEqualTo("Cut the power of these virtual machines?");
        assertThat(sentence("ovs-lab/ovs-e2: virtual machines are still running"))
                .isEqualTo("Virtual machines are still running");
    }

    @Test
    void callsNobodyToApproveWhatIsBlocked() {
        TaskQuestion blocked = new TaskQuestion(
                "Task_ApprovePlan",
                true,
                "",
                "Plan: shut down ovs-lab",
                List.of(),
                List.of(new OfferedChoice("approve", "Approve", "", false, false, "Something must be fixed first.")),
                "",
                List.of());

        assertThat(PlainQuestion.of("ovs-lab", "Approve plan", blocked).sentence())
                .isEqualTo("The plan to shut down ovs-lab is blocked.");
    }

    @Test
    void asksForWhatAPlanIs() {
        assertThat(sentence("Plan: shut down ovs-lab", "Approve", "Reject"))
                .isEqualTo("Approve the plan to shut down ovs-lab?");
    }

    @Test
    void namesTheChoicesWhereTheTitleAsksNothing() {
        assertThat(sentence("ovs-lab: a step could not do its work", "Retry", "Skip", "Abandon"))
                .isEqualTo("A step could not do its work: retry, skip or abandon?");
    }

    @ParameterizedTest
    @CsvSource({"'', Confirm force", "Plan: Rack 9, Plan: Rack 9"})
    void saysWhatThereIsOfAnEditorsOwnForm(String title, String sentence) {
        assertThat(sentence(title)).isEqualTo(sentence);
    }

    @Test
    void saysFirstWhatTheFormSaysFirst() {
        FormPart text =
                new FormPart(FormPartKind.text, "", List.of("What it costs: new data", "Is it?"), List.of(), List.of());
        List<String> row = List.of("db7.raw", "", "ovs-e1", "vpool1/5e1c3f0a");
        FormPart table =
                new FormPart(FormPartKind.table, "At stake", List.of(), List.of(), List.of(row, row, row, row, row));

        assertThat(PlainQuestion.of("ovs-lab", "", form("x", List.of(text, table, text)))
                        .detail())
                .isEqualTo("What it costs: new data. Is it? At stake: db7.raw, ovs-e1; db7.raw, ovs-e1; db7.raw,"
                        + " ovs-e1; and 2 more.");
        assertThat(PlainQuestion.of("ovs-lab", "", form("x", List.of())).detail())
                .isEmpty();
    }
}
