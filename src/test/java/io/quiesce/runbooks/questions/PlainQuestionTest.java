package io.quiesce.runbooks.questions;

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

    private static TaskQuestion form(String task, String title, List<FormPart> parts, List<OfferedChoice> choices) {
        return new TaskQuestion(task, true, "", title, parts, choices, "", List.of(), "");
    }

    private static String detail(FormPart... parts) {
        TaskQuestion form = form("Task_Ask", "x", List.of(parts), List.of());
        return PlainQuestion.of("ovs-lab", "", form).detail();
    }

    private static String sentence(String title, String... labels) {
        List<OfferedChoice> choices = Stream.of(labels)
                .map(label -> new OfferedChoice(label, label, "", false, false))
                .toList();
        return PlainQuestion.of("ovs-lab", "Confirm force", form("Task_Ask", title, List.of(), choices))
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
        var approve = new OfferedChoice("approve", "Approve", "", false, false, "Something must be fixed first.");
        TaskQuestion blocked = form("Task_ApprovePlan", "Plan: shut down ovs-lab", List.of(), List.of(approve));

        assertThat(PlainQuestion.of("ovs-lab", "Approve plan", blocked).sentence())
                .isEqualTo("The plan to shut down ovs-lab is blocked.");
    }

    @Test
    void turnsTheTitleOfAPlanIntoAQuestion() {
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
    void buildsItsSentenceFromTheTitleOfACustomForm(String title, String sentence) {
        assertThat(sentence(title)).isEqualTo(sentence);
    }

    @Test
    void takesItsDetailFromTheFirstPartsOfTheForm() {
        FormPart text = new FormPart(FormPartKind.text, "", List.of("What it costs: new data", "Is it?"));
        List<String> row = List.of("db7.raw", "", "ovs-e1", "vpool1/5e1c3f0a");
        FormPart table = new FormPart(
                FormPartKind.table, "At stake", List.of(), List.of(), List.of(row, row, row, row, row), List.of());

        assertThat(detail(text, table, text))
                .isEqualTo("What it costs: new data. Is it? At stake: db7.raw, ovs-e1; db7.raw, ovs-e1; db7.raw,"
                        + " ovs-e1; and 2 more.");
        assertThat(detail()).isEmpty();
    }
}
