package io.quiesce.steps.templates;

import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepInput;
import java.util.List;

/** The fields for the extension properties in which a task says what it does to its nodes. */
final class ChangeFields {

    static final StepInput CLEARS = field(
            "clears",
            "Clears",
            "The changes that are no longer in effect when this succeeds, separated by commas, such as: alerts are muted.",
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
                    "is not true or false"),
            field(
                    "repairedBy",
                    "Repaired by",
                    "With Leaves: the id of the runbook that is offered as the repair.",
                    "",
                    ""),
            field(
                    "onlyWhereOpen",
                    "Only where open",
                    "With Clears and true, only the nodes where that change is still in effect get the command.",
                    "true|false",
                    "is not true or false"),
            field(
                    "lastByCheck",
                    "Check that names the last nodes",
                    "The label of an earlier check. The nodes of its node: lines get the change last.",
                    "",
                    ""));

    static final List<StepInput> OF_CHECK = List.of(
            CLEARS,
            field(
                    "resultName",
                    "Name of the result",
                    "How plans and states name the result. By default it is the label.",
                    "",
                    ""));

    static final StepInput PART_OF = field(
            "partOf",
            "Part of",
            "The id of a phase. If you have edited that phase, it is called instead of the calls that name it here.",
            "",
            "");

    private ChangeFields() {}

    private static StepInput field(String name, String label, String text, String pattern, String message) {
        return new StepInput(
                name, label, text, InputKind.TEXT, "Effect", false, false, pattern, message, "", List.of(), false);
    }
}
