package io.quiesce.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.SampleCode;
import io.quiesce.run.plan.PlanView.Guest;
import io.quiesce.run.plan.PlanView.HeldVolume;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredViewTest {

    private static final PlanView EMPTY =
            new PlanView("shut down ovs", "a test", "olga", "30 min", null, null, List.of(), List.of(), null, null);

    private static <T> List<T> many(int count, IntFunction<T> item) {
        return IntStream.range(0, count).mapToObj(item).toList();
    }

    private static StoredView withListsOf(int count) {
        PlanView view = EMPTY.with(
                        PlanRow.numbered(many(count, i -> new PlannedAction("e1", "stop vm" + i))),
                        many(count, i -> ShownFinding.of(Finding.informs("e1", SampleCode.TEXT, "note " + i))))
                .withGuests(many(count, i -> new Guest("e1", "vm" + i, "running", "no")))
                .withVolumes(many(count, i -> new HeldVolume("dg/vol" + i, "pid 1", "process")));
        return StoredView.of(view, "abc").withChanges("bert", many(count, i -> new PlanChange("differs", "e1", "x")));
    }

    @ParameterizedTest
    @CsvSource({"steps, what", "findings, text", "vms, name", "volumes, volume", "changes, what"})
    void aListThatIsCutSaysSoAndIsStoredWhole(String list, String column) {
        StoredView view = withListsOf(207);

        assertThat(view.whole().path(list)).hasSize(207);
        assertThat(view.shortened().path(list)).hasSize(200);
        assertThat(view.shortened().path("cut").path(list).asInt()).isEqualTo(207);
        assertThat(view.forForm("run-1").path(list)).hasSize(201);
        assertThat(view.forForm("run-1").path(list).path(200).path(column).asText())
                .contains("7 more rows", "/runs/run-1/plan");
    }

    @Test
    void listsThatJustFitAreNotCut() {
        StoredView view = withListsOf(200);

        assertThat(view.forForm("run-1")).isEqualTo(view.whole());
    }

    @Test
    void aFormGetsBothEndsOfALongFindingAndIsToldOfTheRest() {
        String text = "Halted: %s. Restart them.".formatted(String.join(", ", many(1000, i -> "volume" + i)));
        StoredView view = StoredView.of(
                EMPTY.with(List.of(), List.of(ShownFinding.of(Finding.blocks("vp1", SampleCode.TEXT, text)))), "abc");

        assertThat(view.whole().at("/findings/0/text").asText()).isEqualTo(text);
        assertThat(view.forForm("run-1").at("/findings/0/text").asText())
                .startsWith("Halted: volume0, volume1,")
                .contains("characters left out")
                .endsWith("volume999. Restart them.")
                .hasSizeLessThan(1000);
    }

    @Test
    void hasTheNamesThatReleasedFormsUseAndOmitsWhatDoesNotApply() {
        JsonNode form = StoredView.of(EMPTY, "abc").forForm("run-1");

        assertThat(form.fieldNames())
                .toIterable()
                .containsExactly("title", "reason", "startedBy", "drainLimit", "steps", "findings", "hash");
    }

    @Test
    void aPlanOfAnEarlierReleaseHasNoStoredView() {
        assertThat(PlanDocument.parse("{\"findings\":[],\"shownSha256\":\"abc\"}")
                        .view())
                .isEmpty();
    }
}
