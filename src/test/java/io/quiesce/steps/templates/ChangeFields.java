package io.quiesce.steps.templates;

import io.quiesce.run.catalogue.StepInput;
import io.quiesce.run.step.InputKind;
import java.util.List;

/** The fields for the extension properties in which a task says what it does to its nodes. */
final class ChangeFields {

    static final StepInput CLEARS = field(
            "clears",
            "Clears",
            "The open changes that are over when this succeeds, separated by commas, such as: alerts are muted.",
            "",
            "");

    static final List<StepInput> OF_COMMAND = List.of(
            field(
                    "leaves",
                    "Leaves",
                    "What this change leaves in effect, separated by commas, such as: alerts are muted.",
                    "",
                    ""),
            CLEARS,
            field(
                    "disrupts",
                    "Takes out of service",
                    "The nodes that this change stops, such as node. Quiesce first asks whether they can be spared.",
                    "",
                    ""),
            field(
                    "repeatAfterPatch",
                    "Repeat after a patch",
                    "With true, the change is sent again between the patch and the reboot.",
                    "true|false",
                    "is not true or false"));

    private ChangeFields() {}

    private static StepInput field(String name, String label, String text, String pattern, String message) {
        return new StepInput(
                name, label, text, InputKind.TEXT, "Effect", false, false, pattern, message, "", List.of(), false);
    }
}
