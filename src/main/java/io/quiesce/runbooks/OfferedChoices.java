package io.quiesce.runbooks;

import io.quiesce.runbooks.TaskQuestion.Choice;
import io.quiesce.runbooks.forms.AskedForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Combines the choices that a task's diagram allows with their wording in the form.
 *
 * @param allowed the diagram's choices; if empty, all choices of the form apply
 * @param said the form's choices
 */
record OfferedChoices(Optional<Choices> allowed, List<AskedForm.Choice> said) {

    /** Returns the choices in the form's order. Choices missing from the form follow, labelled with their value. */
    List<Choice> all() {
        List<Choice> all = new ArrayList<>();
        said.stream()
                .filter(choice ->
                        allowed.map(of -> of.allowed().contains(choice.value())).orElse(true))
                .map(choice -> choice(choice.value(), choice.name(), choice.cost()))
                .forEach(all::add);
        allowed.stream()
                .flatMap(of -> of.allowed().stream())
                .filter(Predicate.not(
                        value -> all.stream().anyMatch(choice -> choice.value().equals(value))))
                .forEach(value -> all.add(choice(value, value, "")));
        return all;
    }

    private Choice choice(String value, String name, String cost) {
        boolean force = allowed.map(of -> of.forceful().contains(value)).orElse(false);
        return new Choice(
                value,
                name,
                force && cost.isEmpty() ? allowed.map(Choices::cost).orElse("") : cost,
                force,
                allowed.map(of -> of.needComment().contains(value)).orElse(false));
    }
}
