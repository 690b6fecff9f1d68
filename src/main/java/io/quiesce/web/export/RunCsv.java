package io.quiesce.web.export;

import io.quiesce.runbooks.forms.VisibleText;
import io.quiesce.web.history.RunFacts;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.jspecify.annotations.Nullable;

/**
 * Writes runs as CSV (RFC 4180). People type reasons and names, so a cell that looks like a formula gets a leading
 * apostrophe. Never closes the output, because a truncated download would then look complete.
 *
 * <p>{@code started} and {@code ended} are in UTC, and programs rely on that. The last columns repeat both times for
 * people, in the time zone of the pages.
 */
public final class RunCsv {

    private static final String HEADER = "run,runbook,version,name,cluster,node,person,reason,started,ended,state,"
            + "outcome,ending,approver,seconds,started_local,ended_local,zone";

    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /**
     * The start of a cell, or a place after a character at which a spreadsheet may split it, if a formula follows.
     * Quoting does not protect a cell from a spreadsheet that expects another delimiter.
     */
    private static final Pattern BEFORE_FORMULA =
            Pattern.compile("^(?=[\\t\\r\\n])|(?:^|(?<=[;\\t\\r\\n]))(?=[ \"]*+[=+@-])");

    private final ZoneId zone;
    private final CSVPrinter printer;

    /** Writes the header row. */
    public RunCsv(Appendable out, ZoneId zone) throws IOException {
        this.zone = zone;
        this.printer =
                CSVFormat.RFC4180.builder().setHeader(HEADER.split(",")).get().print(out);
    }

    /** @param approvers maps each run's id to the person who approved its plan */
    public void add(Collection<RunFacts> runs, Map<String, String> approvers) throws IOException {
        for (RunFacts run : runs) {
            printer.printRecord(
                    run.id(),
                    run.runbook().key(),
                    run.runbook().versionText(),
                    cell(run.runbook().name()),
                    cell(run.cluster()),
                    cell(run.node()),
                    cell(run.person()),
                    cell(run.reason()),
                    time(run.started()),
                    time(run.ended()),
                    run.state(),
                    Objects.requireNonNullElse(run.outcome(), ""),
                    cell(Objects.requireNonNullElse(run.ending(), "")),
                    cell(approvers.getOrDefault(run.id(), "")),
                    run.ended() == null ? "" : run.started().until(run.ended(), ChronoUnit.SECONDS),
                    local(run.started()),
                    local(run.ended()),
                    zone.equals(ZoneOffset.UTC) ? "UTC" : zone);
        }
    }

    private static String time(@Nullable Instant moment) {
        return moment == null ? "" : moment.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private String local(@Nullable Instant moment) {
        return moment == null ? "" : LOCAL.format(moment.atZone(zone));
    }

    /** Returns the text so that a spreadsheet shows all of it, and calculates nothing. */
    public static String cell(String text) {
        return withoutFormula(VisibleText.reveal(text));
    }

    static String withoutFormula(String cell) {
        return BEFORE_FORMULA.matcher(cell).replaceAll("'");
    }
}
