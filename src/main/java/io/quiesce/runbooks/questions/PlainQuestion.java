package io.quiesce.runbooks.questions;

import io.quiesce.core.facts.Naming;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormPartKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The question of an open task as plain text, for messages and lists that do not show the form. Pure.
 *
 * @param sentence the question without cluster and node, which the caller adds
 * @param detail the beginning of the form's content; empty if there is none
 */
public record PlainQuestion(String sentence, String detail) {

    private static final Pattern PLAN = Pattern.compile("Plan: (\\p{Ll}.*)");

    /** The maximum number of table rows to quote, so that the text fits on a phone screen. */
    private static final int ROWS = 3;

    private static final int CELLS = 3;

    /** @param name the name of the task, used if the form has no title */
    public static PlainQuestion of(String cluster, String name, TaskQuestion question) {
        String title = question.title().isEmpty() ? name : question.title();
        String subject = title.replaceFirst("^" + Pattern.quote(cluster) + "(/[^:]+)?: ", "");
        return new PlainQuestion(sentence(subject, question.choices()), detail(question.parts()));
    }

    private static String sentence(String subject, List<OfferedChoice> choices) {
        Matcher plan = PLAN.matcher(subject);
        if (plan.matches()) {
            boolean isBlocked = choices.stream()
                    .anyMatch(choice ->
                            choice.value().equals("approve") && !choice.whyNot().isEmpty());
            return (isBlocked ? "The plan to %s is blocked." : "Approve the plan to %s?").formatted(plan.group(1));
        }
        if (subject.endsWith("?") || choices.isEmpty()) {
            return capitalized(subject);
        }
        List<String> labels = choices.stream()
                .map(choice -> choice.label().toLowerCase(Locale.ROOT))
                .toList();
        return "%s: %s?".formatted(capitalized(subject), Naming.either(labels));
    }

    private static String capitalized(String text) {
        return text.isEmpty() ? "" : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    /** Returns the texts above the first table, and its first rows. That table holds the question's subject. */
    private static String detail(List<FormPart> parts) {
        List<String> sentences = new ArrayList<>();
        for (FormPart part : parts) {
            if (part.kind() == FormPartKind.text) {
                part.lines().forEach(line -> sentences.add(withFullStop(line)));
            } else if (part.kind() != FormPartKind.advice) {
                if (!part.rows().isEmpty()) {
                    sentences.add(withFullStop(part.label() + ": " + rows(part.rows())));
                }
                break;
            }
        }
        return String.join(" ", sentences);
    }

    private static String rows(List<List<String>> rows) {
        String first = rows.stream()
                .limit(ROWS)
                .map(row -> row.stream()
                        .limit(CELLS)
                        .filter(cell -> !cell.isBlank())
                        .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
        return rows.size() <= ROWS ? first : "%s; and %d more".formatted(first, rows.size() - ROWS);
    }

    private static String withFullStop(String text) {
        return text.matches("(?s).*[.!?:]") ? text : text + ".";
    }
}
