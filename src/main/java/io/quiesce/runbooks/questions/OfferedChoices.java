package io.quiesce.runbooks.questions;

import io.quiesce.runbooks.forms.FormChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Combines the choices that a task's diagram allows with their wording in the form.
 *
 * @param allowed the diagram's choices; if empty, all choices of the form apply
 * @param ofForm the form's choices
 */
record OfferedChoices(Optional<Choices> allowed, List<FormChoice> ofForm) {

    /** Returns the choices in the form's order. Choices missing from the form follow, labelled with their value. */
    List<OfferedChoice> all() {
        List<OfferedChoice> all = new ArrayList<>();
        for (FormChoice option : ofForm) {
            if (allowed.isEmpty() || allowed.get().allowed().contains(option.value())) {
                all.add(choice(option.value(), option.name(), option.cost()));
            }
        }
        for (String value : allowed.map(Choices::allowed).orElse(List.of())) {
            if (all.stream().noneMatch(choice -> choice.value().equals(value))) {
                all.add(choice(value, value, ""));
            }
        }
        return all;
    }

    private OfferedChoice choice(String value, String name, String cost) {
        if (allowed.isEmpty()) {
            return new OfferedChoice(value, name, cost, false, false);
        }
        Choices drawn = allowed.get();
        boolean force = drawn.forceful().contains(value);
        boolean needsComment = drawn.needComment().contains(value);
        return new OfferedChoice(value, name, force && cost.isEmpty() ? drawn.cost() : cost, force, needsComment);
    }
}
