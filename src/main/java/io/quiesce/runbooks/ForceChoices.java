package io.quiesce.runbooks;

import io.quiesce.runbooks.TaskQuestion.Choice;
import java.util.List;

/** Rewords the choices of <i>Confirm force</i>, whose form states the cost of the force in its text. */
final class ForceChoices {

    private ForceChoices() {}

    /** Marks the confirming choice as forceful, and appends the cost as the diagram words it. */
    static List<Choice> of(List<Choice> choices, String cost) {
        return choices.stream()
                .map(choice -> choice.value().equals(SecondPerson.CONFIRM)
                        ? new Choice(
                                choice.value(),
                                choice.label(),
                                (choice.cost() + " " + cost).strip(),
                                true,
                                choice.needsComment())
                        : choice)
                .toList();
    }

    /** Returns the only choice for the person who asked for force: to withdraw the request. */
    static List<Choice> toWithdraw(List<Choice> choices) {
        return choices.stream()
                .filter(choice -> choice.value().equals(SecondPerson.REFUSE))
                .map(choice -> new Choice(choice.value(), "Withdraw", choice.cost(), false, choice.needsComment()))
                .toList();
    }
}
