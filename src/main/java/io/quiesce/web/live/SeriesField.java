package io.quiesce.web.live;

import static io.quiesce.run.series.SkippedPatches.CONTINUE;
import static io.quiesce.run.series.SkippedPatches.STOP;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.series.SkippedPatches;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormOption;
import io.quiesce.runbooks.questions.TaskQuestion;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.GivenValues;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The field with which the skip of a failed patch says whether the series goes on. No form has it. Thread-safe. */
@Component
record SeriesField(SkippedPatches patches, ClusterPrivileges privileges) {

    static final String KEY = "series";

    /** Returns empty for any other question, and for a visitor who may not steer the series. */
    Optional<FormField> find(String runId, String cluster, TaskQuestion question, Visitor visitor) {
        boolean applies = question.choices().stream()
                        .anyMatch(choice -> choice.value().equals(Decision.SKIP))
                && question.fields().stream().noneMatch(field -> field.key().equals(KEY))
                && privileges.isAllowed(visitor, Privilege.STEER_SERIES, cluster);
        return applies ? patches.findOffer(runId).map(SeriesField::field) : Optional.empty();
    }

    private static FormField field(SkippedPatches.Offer offer) {
        List<FormOption> options = new ArrayList<>(List.of(new FormOption(STOP, "End the series")));
        offer.next().ifPresent(next -> options.add(new FormOption(CONTINUE, "Go on with " + next)));
        String description = "If anything else goes wrong on %s, you are asked again.".formatted(offer.turn());
        return new FormField(KEY, "select", "After " + offer.turn(), description, true, options, STOP);
    }

    /**
     * Submits the answer without this field, and then records the field's value. If the engine stops in between, the
     * series asks, as it does after a plain skip.
     *
     * @throws RequestRefused if the value is not one of the field's, or the answer is no skip
     */
    void answer(
            String runId,
            FormField field,
            Map<String, @Nullable Object> answer,
            Visitor visitor,
            Consumer<Map<String, @Nullable Object>> submit) {
        Map<String, @Nullable Object> rest = new HashMap<>(answer);
        String choice = String.valueOf(rest.remove(KEY));
        GivenValues.completed(List.of(field), Map.of(KEY, choice));
        if (!Decision.SKIP.equals(rest.get("decision"))) {
            throw RequestRefused.wrong("'%s' goes only with the decision 'skip'.".formatted(KEY));
        }
        Optional<SkippedPatches.Offer> offer = patches.findOffer(runId);
        submit.accept(rest);
        offer.ifPresent(its -> patches.record(its, choice, visitor.person()));
    }
}
