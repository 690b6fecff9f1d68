package io.quiesce.web.evidence;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Transcript;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A filter on the commands of a run. An empty string matches every command.
 *
 * @param text searched for in the command line, the output and the outcome's detail, ignoring case
 * @param node the node's name
 * @param step the step's id
 */
public record CommandQuery(String text, String node, String step, OutcomeFilter how, Effect effect) {

    public static final CommandQuery ALL = new CommandQuery("", "", "", OutcomeFilter.any, Effect.ANY);

    public enum OutcomeFilter {
        any(""),
        fine(Evidence.FINE),
        answered(Evidence.ANSWERED),
        unknown(Evidence.UNKNOWN),
        underway(Evidence.UNDERWAY),
        errors("(%s or %s)".formatted(Evidence.ANSWERED, Evidence.UNKNOWN));

        private final String condition;

        OutcomeFilter(String condition) {
            this.condition = condition;
        }

        /** Reads the word that a person chose, and refuses an unknown one. An empty word means {@link #any}. */
        public static OutcomeFilter of(String word) {
            for (OutcomeFilter how : values()) {
                if (how.name().equals(word) || word.isEmpty()) {
                    return how;
                }
            }
            throw RequestRefused.unexpected("how", word, "one of any, fine, answered, unknown, underway, errors");
        }
    }

    /** Tells changes from read-only commands. */
    public enum Effect {
        ANY,
        CHANGE,
        READ_ONLY;

        /** Reads the parameter {@code changed}, which is {@code yes}, {@code no} or empty. */
        public static Effect of(String changed) {
            if (changed.equals("no")) {
                return READ_ONLY;
            }
            return isChangesOnly(changed) ? CHANGE : ANY;
        }
    }

    /** Reads the filter "changed something", which is {@code yes} or empty. */
    public static boolean isChangesOnly(String changed) {
        if (!changed.isEmpty() && !changed.equals("yes")) {
            throw RequestRefused.unexpected("changed", changed, "yes or nothing");
        }
        return !changed.isEmpty();
    }

    public CommandQuery {
        text = text.strip();
    }

    /** Returns the SQL to append to a where clause on {@code command c}. */
    String condition() {
        List<String> conditions = new ArrayList<>();
        if (!node.isEmpty()) {
            conditions.add("node = :node");
        }
        if (!step.isEmpty()) {
            conditions.add("step = :step");
        }
        if (how != OutcomeFilter.any) {
            conditions.add(how.condition);
        }
        if (effect != Effect.ANY) {
            conditions.add((effect == Effect.CHANGE ? "(%s)" : "not (%s)").formatted(Transcript.CHANGES));
        }
        if (!text.isEmpty()) {
            conditions.add("""
                    (lower(line) like :text escape '!' or lower(coalesce(detail, '')) like :text escape '!'
                        or exists (select 1 from command_output o
                            where o.command_no = no and lower(o.text) like :text escape '!'))""");
        }
        return conditions.isEmpty() ? "" : " and " + String.join(" and ", conditions);
    }

    /** Returns the values of the named parameters in {@link #condition}. */
    Map<String, Object> parameters() {
        String pattern = "%" + escapedForLike(text.toLowerCase(Locale.ROOT)) + "%";
        return Map.of("node", node, "step", step, "text", pattern);
    }

    public static String escapedForLike(String text) {
        return text.replace("!", "!!").replace("%", "!%").replace("_", "!_");
    }
}
