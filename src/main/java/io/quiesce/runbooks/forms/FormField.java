package io.quiesce.runbooks.forms;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An input field other than the decision and the comment.
 *
 * @param type the component type, such as {@code number} or {@code textfield}
 * @param options the values to choose from; empty for free input
 * @param initial the prefilled value; null if there is none
 */
public record FormField(
        String key,
        String type,
        String label,
        String description,
        boolean required,
        List<FormOption> options,
        @Nullable Object initial) {

    public FormField {
        options = List.copyOf(options);
    }
}
