package io.quiesce.run.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StepKind;
import io.quiesce.remote.hosts.PowerOff;
import io.quiesce.remote.hosts.Reboot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One command of a diagram, as the plan lists it. A check before or after a command has a row of its own.
 *
 * @param element the process id and the task id, joined by a slash
 * @param step the name of its task
 * @param nodes where it runs
 * @param atOnce on how many of them at a time, see {@link CommandSpec#pace}
 * @param what the whole line; unknown values appear with their source in {@code ‹…›}
 * @param when the condition under which it runs; empty if it always runs
 * @param forceful whether it is reached only through a choice that a second person must confirm
 * @param after the preceding step; empty if there is none
 * @param permit what the gate compares; null in rows of formats 2 and 3
 */
public record DrawnRow(
        String element,
        String step,
        List<String> nodes,
        String atOnce,
        String what,
        String when,
        boolean forceful,
        String after,
        Details details,
        Review review,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Permit permit) {

    public static final String START_APPLICATIONS = "start the applications that an earlier run has halted";

    public static final String HALT_APPLICATIONS = "halt what runs of: ";

    /** Which of its step's lines a row shows. */
    public enum Part {
        BEFORE("check before each node: "),
        COMMAND(""),
        AFTER("check after each node, until it exits 0: "),
        RUNNING("check whether it runs: ");

        private final String prefix;

        Part(String prefix) {
            this.prefix = prefix;
        }
    }

    /**
     * What else the diagram says about a command.
     *
     * @param path the ids of the calls that lead to the task, then the id of the task
     * @param settings the other inputs that differ from their defaults, each with its label
     * @param repeat how often it runs; empty if once
     * @param parallel the parallel branch that it is in; empty if none
     * @param power the power state of the nodes afterwards; null if the usual course of the run leaves it as it is
     * @param script null unless the command runs a script
     */
    public record Details(
            List<String> path,
            Part part,
            StepKind kind,
            List<String> settings,
            String repeat,
            String parallel,
            @Nullable PlannedPower power,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            PlannedScript script) {

        /** The rows of format 2 are all changes, and have no details. */
        static final Details NONE =
                new Details(List.of(), Part.COMMAND, StepKind.change, List.of(), "", "", null, null);
    }

    /**
     * How a command compares with the run so far and with the shipped runbook.
     *
     * @param difference what the shipped runbook has instead; empty unless the mark is {@link RowMark#CHANGED}
     */
    public record Review(RowStatus status, RowMark mark, String difference) {

        public static final Review NONE = new Review(RowStatus.TO_COME, RowMark.NONE, "");
    }

    public DrawnRow {
        nodes = List.copyOf(nodes);
        details = Objects.requireNonNullElse(details, Details.NONE);
        review = Objects.requireNonNullElse(review, Review.NONE);
    }

    public DrawnRow with(RowStatus status) {
        return with(new Review(status, review.mark(), review.difference()));
    }

    public DrawnRow marked(RowMark mark, String difference) {
        return with(new Review(review.status(), mark, difference));
    }

    /** Returns a copy for only those of its nodes that are among these. */
    public DrawnRow onlyOn(Collection<String> chosen) {
        List<String> fewer = nodes.stream().filter(chosen::contains).toList();
        return new DrawnRow(element, step, fewer, atOnce, what, when, forceful, after, details, review, permit);
    }

    private DrawnRow with(Review other) {
        return new DrawnRow(element, step, nodes, atOnce, what, when, forceful, after, details, other, permit);
    }

    /** The id of its task alone. */
    public String task() {
        return element.substring(element.indexOf('/') + 1);
    }

    public StepKind kind() {
        return details.kind();
    }

    public RowStatus status() {
        return review.status();
    }

    public RowMark mark() {
        return review.mark();
    }

    /** The digest of its script's text; empty if it runs none. */
    public String scriptDigest() {
        PlannedScript script = details.script();
        return script == null ? "" : script.sha256();
    }

    /** Whether the command is still to come. */
    public boolean willRun() {
        return status() == RowStatus.TO_COME && mark() != RowMark.REMOVED;
    }

    /**
     * Whether an approval of the plan lets this command run. One that was bypassed before the approval may, if a loop
     * returns to it.
     */
    public boolean mayRun() {
        return mark() != RowMark.REMOVED
                && (status() != RowStatus.NOT_RUN || !details.repeat().isEmpty());
    }

    /** How many of the nodes run it at a time; empty if all do. */
    public String pace() {
        return switch (nodes.size() == 1 ? CommandSpec.ALL : atOnce) {
            case CommandSpec.ALL -> "";
            case CommandSpec.ANY -> "the first that answers";
            case "1" -> "one after the other";
            default -> atOnce + " at a time";
        };
    }

    /** All nodes, and how many of them at a time. */
    public String where() {
        String all = String.join(", ", nodes);
        if (pace().isEmpty()) {
            return all;
        }
        return atOnce.equals(CommandSpec.ANY) ? "one of " + all : all + ", " + pace();
    }

    /** Describes the row in one text, without its nodes. */
    public String description() {
        StringBuilder text = new StringBuilder();
        String markLabel = mark() == RowMark.REMOVED ? "removed, does not run" : mark().label();
        for (String label : List.of(markLabel, status().label())) {
            text.append(label.isEmpty() ? "" : "[%s] ".formatted(label));
        }
        text.append(step).append(": ").append(command());
        return text + (review.difference().isEmpty() ? "" : " [%s]".formatted(review.difference()));
    }

    /** Returns {@link #what} as people read it. */
    public String shownLine() {
        String bean = permit == null ? "" : permit.step().bean();
        if (bean.equals(SharedSteps.SHUT_DOWN_HOSTS)) {
            return PowerOff.LINE;
        }
        if (bean.equals(SharedSteps.REBOOT_HOSTS)) {
            return what.replaceFirst("^reboot", Reboot.LINE);
        }
        if (what.startsWith(START_APPLICATIONS)) {
            return "only what Quiesce has stopped"
                    + what.substring(START_APPLICATIONS.length()).replaceFirst("^, of", "");
        }
        return what.startsWith(HALT_APPLICATIONS) ? what.substring(HALT_APPLICATIONS.length()) : what;
    }

    /** Says what is sent, under which condition and how often. */
    public String command() {
        List<String> more = new ArrayList<>();
        PlannedScript script = details.script();
        addIfGiven(more, "script: ", script == null ? "" : script.sentence());
        if (forceful) {
            more.add("forceful");
        }
        addIfGiven(more, "only if: ", ExpressionWords.condition(when));
        addIfGiven(more, "repeats: ", ExpressionWords.loop(details.repeat()));
        addIfGiven(more, "in parallel: ", details.parallel());
        more.addAll(details.settings());
        String prefix = switch (kind()) {
            case read -> "read-only: ";
            case wait -> "wait on: ";
            case check -> details.part() == Part.COMMAND ? "check: " : details.part().prefix;
            case change -> "";
        };
        return prefix + shownLine() + (more.isEmpty() ? "" : " (%s)".formatted(String.join("; ", more)));
    }

    private static void addIfGiven(List<String> texts, String label, String value) {
        if (!value.isEmpty()) {
            texts.add(label + value);
        }
    }
}
