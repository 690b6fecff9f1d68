package io.quiesce.web.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.quiesce.runbooks.forms.FormField;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GivenValuesTest {

    private static final List<FormField> FIELDS = List.of(
            new FormField("reason", "textarea", "Why?", "", true, List.of(), null),
            new FormField("patch", "checkbox", "Patch", "", false, List.of(), null),
            new FormField("tries", "number", "Tries", "", false, List.of(), 3),
            new FormField("racks", "checklist", "Racks", "", false, List.of(), null));

    @Test
    void convertsTextsAndAddsDefaults() {
        assertThat(GivenValues.completed(FIELDS, Map.of("reason", "x", "patch", "true", "racks", List.of("a"))))
                .containsOnly(
                        entry("reason", "x"), entry("patch", true), entry("tries", 3), entry("racks", List.of("a")));
        assertThat(GivenValues.completed(FIELDS, Map.of("reason", 7, "tries", "12")))
                .contains(entry("reason", "7"), entry("patch", false), entry("tries", 12));
    }

    @Test
    void leavesAValueWithoutAFieldToTheEngine() {
        assertThat(GivenValues.completed(List.of(), Map.of("colour", "red"))).containsOnly(entry("colour", "red"));
    }

    @Test
    void namesTheKeyOfAMissingOrWrongValue() {
        assertThatThrownBy(() -> GivenValues.completed(FIELDS, Map.of())).hasMessageContaining("'reason'");
        assertThatThrownBy(() -> GivenValues.completed(FIELDS, Map.of("reason", "x", "patch", "yes")))
                .hasMessageContainingAll("'patch'", "'yes'");
    }
}
