package io.quiesce.steps.drawn;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ShellLine;
import io.quiesce.steps.drawn.AnswerFormat.CommandAnswer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The number of items that a wait command reports as remaining on a node. Pure.
 *
 * @param names the names of the items, if the command printed any
 */
record OutstandingWork(long number, List<String> names) {

    private static final OutstandingWork NONE = new OutstandingWork(0, List.of());
    private static final String NUMBER =
            "(\\+?[0-9]{1,15}(\\.[0-9]{1,30})?([eE](-[0-9]{1,3}|\\+?0{0,2}[0-3]))?)|-0(\\.0+)?";

    /** Programs that exit 1 when they find nothing. */
    private static final Set<String> SEARCHES = Set.of(
            "grep", "egrep", "fgrep", "zgrep", "rg", "pgrep", "pidof", "ps", "lsof", "fuser", "findmnt", "which");

    /** Commands that can make a line exit 1 without output before its search has run. */
    private static final Set<String> TESTS = Set.of("[", "[[", "test", "false", "exit", "return", "mountpoint");

    /**
     * Parses the result of a wait command.
     *
     * @param how as for {@link AnswerFormat}
     * @return empty if the command failed, so that it tells nothing
     * @throws IllegalArgumentException if the answer is unreadable; the message ends a sentence
     */
    static Optional<OutstandingWork> of(String how, String line, Exited exited) {
        if (how.equals(AnswerFormat.CODE) && !exited.ok()) {
            // even an exit by timeout(1) means "not yet"; a failure to run does not
            return exited.hasRun()
                    ? Optional.of(new OutstandingWork(1, List.of(Reading.endingText(exited))))
                    : Optional.empty();
        }
        if (!exited.ok()) {
            return foundNothing(how, line, exited) ? Optional.of(NONE) : Optional.empty();
        }
        boolean isEmptyList =
                how.equals(AnswerFormat.LINES) && exited.out().text().matches("\\s*(\\[\\s*]|\\{\\s*})\\s*");
        return Optional.of(
                how.equals(AnswerFormat.CODE) || isEmptyList ? NONE : count(new AnswerFormat(how).extract(exited)));
    }

    /**
     * Many programs exit 1 when they fail, as ceph does without a quorum. So exit code 1 means "none" only without any
     * error output, and only with a printed zero or from a program that is known to answer so.
     */
    private static boolean foundNothing(String how, String line, Exited exited) {
        if (exited.code() != 1 || !exited.err().text().isBlank() || exited.out().truncated()) {
            return false;
        }
        String printed = exited.out().text().strip();
        ShellLine shell = ShellLine.of(line);
        boolean isSearch = SEARCHES.contains(shell.lastProgram())
                && shell.commands().stream().noneMatch(command -> TESTS.contains(command.get(0)));
        // grep -c prints file:0 for each of several files
        return (how.equals(AnswerFormat.TEXT) && printed.equals("0"))
                || (isSearch && printed.lines().allMatch(count -> count.matches("(.*:)?0")));
    }

    private static OutstandingWork count(CommandAnswer answer) {
        String text = String.join("\n", answer.values());
        if (answer.isList()) {
            return named(answer.values());
        }
        if (text.matches(NUMBER)) {
            long number = new BigDecimal(text).setScale(0, RoundingMode.UP).longValueExact();
            return new OutstandingWork(number, List.of());
        }
        if (!text.startsWith("[") && !text.startsWith("{")) {
            throw new IllegalArgumentException("it answered '%s', expected a number or a list".formatted(text));
        }
        JsonNode several = AnswerFormat.document(text);
        List<String> names = new ArrayList<>();
        if (several.isObject()) {
            several.fieldNames().forEachRemaining(names::add);
        } else {
            several.forEach(one -> names.add(AnswerFormat.text(one)));
        }
        return named(names);
    }

    private static OutstandingWork named(List<String> names) {
        return new OutstandingWork(names.size(), names);
    }
}
