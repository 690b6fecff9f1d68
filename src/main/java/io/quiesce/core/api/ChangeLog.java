package io.quiesce.core.api;

import io.quiesce.core.api.RunChange.Lines;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/**
 * Turns changes and decisions into the lines of a log. A change may be added again as it goes on, and only what is new is printed. Not
 * thread-safe.
 *
 * <p>Each line of output begins with its node and a sign, so a host cannot forge a heading.
 */
public final class ChangeLog {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\t]]");

    private final Consumer<String> printer;
    private final Map<Long, Progress> printed = new HashMap<>();
    private final Set<Long> printedDecisions = new HashSet<>();
    private final Set<Long> unfinished = new TreeSet<>();

    public ChangeLog(Consumer<String> printer) {
        this.printer = printer;
    }

    private static final class Progress {
        private final Stream out = new Stream(" | ");
        private final Stream err = new Stream(" ! ");
        private String state = RunChange.RUNNING;
    }

    private static final class Stream {
        private final String sign;
        private int nextLine;
        private boolean isPastLimit;

        Stream(String sign) {
            this.sign = sign;
        }
    }

    public boolean isEmpty() {
        return printed.isEmpty();
    }

    /** Returns the numbers of the changes that run, or that a retry may take up again. */
    public NavigableSet<Long> unfinished() {
        return new TreeSet<>(unfinished);
    }

    /**
     * Adds the changes of all pages, and returns the highest number among them, or 0.
     *
     * @param pages fetches the page that follows a number
     */
    public long addAll(LongFunction<ChangePage> pages) {
        long last = 0;
        ChangePage page;
        do {
            page = pages.apply(last);
            for (RunChange change : page.changes()) {
                addDecisions(page, change.sent());
                add(change);
                last = Math.max(last, change.no());
            }
        } while (page.hasNext());
        addDecisions(page, Instant.MAX);
        return last;
    }

    private void addDecisions(ChangePage page, Instant until) {
        for (RunDecision decision : page.decisions()) {
            if (!decision.at().isAfter(until) && printedDecisions.add(decision.no())) {
                print("%s  %s%s chose %s%s%s"
                        .formatted(
                                TimeFormat.text(decision.at()),
                                decision.turn().isEmpty() ? "" : decision.turn() + "  ",
                                decision.person(),
                                decision.choice(),
                                decision.question().isEmpty() ? "" : " at “%s”".formatted(decision.question()),
                                decision.comment().isEmpty()
                                        ? ""
                                        : ": " + decision.comment().replace('\n', ' ')));
            }
        }
    }

    /** Adds a line that is no part of a change, such as the title of the log. */
    public void addLine(String line) {
        print(line.replace('\n', ' '));
    }

    private void add(RunChange change) {
        Progress progress = printed.get(change.no());
        if (progress == null) {
            progress = new Progress();
            printed.put(change.no(), progress);
            printHeading(change.sent(), change, "");
        }
        boolean isNewState = !change.state().equals(progress.state);
        if (isNewState || change.state().equals(RunChange.RUNNING)) {
            printNew(change, change.out(), progress.out);
            printNew(change, change.err(), progress.err);
        }
        if (isNewState && change.ended() != null) {
            printHeading(change.ended(), change, ": " + result(change, change.ended()));
        }
        progress.state = change.state();
        if (List.of(RunChange.RUNNING, "timed out", "connection lost").contains(change.state())) {
            unfinished.add(change.no());
        } else {
            unfinished.remove(change.no());
        }
    }

    private static String result(RunChange change, Instant ended) {
        String took = Durations.text(Duration.between(change.sent(), ended));
        return change.state().equals(RunChange.EXITED)
                ? "exit %d after %s".formatted(change.exit(), took)
                : "%s after %s (%s)".formatted(change.state(), took, change.detail());
    }

    private void printNew(RunChange change, Lines lines, Stream stream) {
        if (lines.firstLine() < 0) {
            if (!stream.isPastLimit) {
                print(change.node() + " … the output is past its limit; its end follows when the change ends");
            }
            stream.isPastLimit = true;
            return;
        }
        List<String> all = lines.text().isEmpty()
                ? List.of()
                : List.of(lines.text().replaceFirst("\\n\\z", "").split("\\n", -1));
        if (lines.firstLine() > stream.nextLine) {
            print("%s … left out: %s"
                    .formatted(change.node(), Naming.counted(lines.firstLine() - stream.nextLine, "line")));
        }
        // after a gap, lines cannot be matched by their numbers
        int known = lines.hasGap() ? 0 : Math.max(0, stream.nextLine - lines.firstLine());
        all.stream().skip(known).forEach(line -> print(change.node() + stream.sign + line));
        if (!lines.hasGap()) {
            stream.nextLine = Math.max(stream.nextLine, lines.firstLine() + all.size());
        }
    }

    private void printHeading(Instant at, RunChange change, String result) {
        print("%s  %s  %s%s".formatted(TimeFormat.text(at), change.node(), change.name(), result));
    }

    /** Programs redraw their progress with a carriage return, which becomes a space. */
    private void print(String line) {
        printer.accept(CONTROL.matcher(line.replace('\r', ' ').stripTrailing()).replaceAll("?"));
    }
}
