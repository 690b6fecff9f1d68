package io.quiesce.steps.templates;

import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepOrder;
import io.quiesce.support.Generated;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pieces that the reference page is made of. */
final class Markdown {

    private Markdown() {}

    static String head(String title) {
        return "# %s\n\n<!-- Written by `%s`; do not edit. -->\n\n".formatted(title, Generated.COMMAND);
    }

    static String tableHead(String... columns) {
        return "\n" + row(columns) + "|---".repeat(columns.length) + "|\n";
    }

    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    static String codes(Collection<String> texts) {
        return texts.stream().map(Markdown::code).collect(Collectors.joining(", "));
    }

    /** Says what must come before a step on every path; empty if nothing. */
    static String needs(StepOrder order) {
        List<String> before = new ArrayList<>();
        if (order.plan()) {
            before.add("approval");
        }
        order.force().ifPresent(choice -> before.add(name(StepOrder.FORCE + choice)));
        order.needs().forEach(need -> before.add(anyOf(need)));
        return String.join("; ", before);
    }

    private static String anyOf(Set<String> beans) {
        return beans.stream().map(Markdown::name).sorted().collect(Collectors.joining(" or "));
    }

    private static String name(String bean) {
        return Templates.STEPS
                .find(bean)
                .map(StepDescription::name)
                .orElseGet(() -> "confirmed " + code(bean.replace(StepOrder.FORCE, "")));
    }
}
