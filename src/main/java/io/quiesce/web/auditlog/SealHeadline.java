package io.quiesce.web.auditlog;

import io.quiesce.record.seal.SealState;
import io.quiesce.record.seal.SealState.Verdict;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.runbooks.forms.VisibleText;
import io.quiesce.web.overview.PageTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Says at the top of the page whether the log can be trusted. It is green only if every entry is verified. Pure. */
public record SealHeadline(SealState state, PageTime time) {

    private static final int MAX_FAULTS = 10;

    /** Returns the tone, as the style sheets name it. */
    public String tone() {
        if (state.verdict() == Verdict.BROKEN) {
            return "bad";
        }
        if (state.verdict() == Verdict.UNKNOWN_KEY || !state.trouble().isEmpty()) {
            return "waits";
        }
        return isVerified() && coversEveryEntry() ? "good" : "over";
    }

    private boolean coversEveryEntry() {
        Stamp verified = state.verifiedUpTo();
        Stamp last = state.last();
        return verified != null && last != null && verified.number() == last.number() && state.unsealedEvents() == 0;
    }

    /** A successful verification no longer counts if the last seal that it covered has gone from the database. */
    private boolean isVerified() {
        Stamp verified = state.verifiedUpTo();
        Stamp last = state.last();
        return state.verdict() == Verdict.INTACT
                && verified != null
                && last != null
                && (last.number() > verified.number() || last.hash().equals(verified.hash()));
    }

    public String sign() {
        return tone().equals("waits") ? "q-status q-status-warning" : "q-sign";
    }

    public String sentence() {
        Stamp verified = state.verifiedUpTo();
        Stamp last = state.last();
        if (state.verdict() == Verdict.BROKEN) {
            return "The seal of the audit log is broken.";
        }
        if (state.verdict() == Verdict.UNKNOWN_KEY) {
            return "The audit log has a seal with an unknown key.";
        }
        if (last == null) {
            return "The audit log is not sealed yet.";
        }
        if (verified == null || !isVerified()) {
            return "The audit log is sealed, but not verified yet.";
        }
        return "The audit log is unaltered up to %s %s.%s"
                .formatted(
                        verified.number() == last.number() ? "the last seal," : "the seal of",
                        time.text(verified.time()),
                        coversEveryEntry() ? "" : " Newer entries are not verified yet.");
    }

    public String detail() {
        StringBuilder detail = new StringBuilder();
        if (state.last() != null) {
            detail.append("%s sealed, the last at %s. ".formatted(entries(state.sealedEvents(), ""), sealedAt()));
        }
        Instant verifiedAt = state.verifiedAt();
        if (verifiedAt != null) {
            detail.append("Checked at %s. ".formatted(time.text(verifiedAt)));
        }
        if (state.unsealedEvents() > 0) {
            String more = state.unsealedEvents() >= SealState.MAX_UNSEALED ? " or more" : "";
            detail.append(entries(state.unsealedEvents(), more)).append(" not sealed yet. ");
        }
        if (state.verifying()) {
            detail.append("A check is running; reload the page for its result.");
        }
        return detail.toString().strip();
    }

    /** Returns what is broken, and why sealing fails. */
    public List<String> faults() {
        List<String> faults =
                new ArrayList<>(state.faults().stream().limit(MAX_FAULTS).toList());
        if (state.faults().size() > MAX_FAULTS) {
            faults.add("There are more faults. Download the sealed log, and run quiesce verify on it.");
        }
        if (!state.trouble().isEmpty()) {
            faults.add(state.trouble());
        }
        return faults.stream().map(VisibleText::reveal).toList();
    }

    /** Returns the time of the newest seal; empty if there is none. */
    public String sealedAt() {
        Stamp last = state.last();
        return last == null ? "" : time.text(last.time());
    }

    private static String entries(long count, String more) {
        return count == 1 ? "1 entry is" : String.format(Locale.ENGLISH, "%,d%s entries are", count, more);
    }
}
