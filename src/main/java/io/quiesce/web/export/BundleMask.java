package io.quiesce.web.export;

import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledFinding;
import io.quiesce.core.api.SupportBundle.BundledRun;
import io.quiesce.core.api.SupportBundle.BundledStep;
import io.quiesce.record.mask.Mask;
import io.quiesce.record.mask.MaskedNames;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Masks the entries of one bundle. */
final class BundleMask {

    /** A {@link io.quiesce.core.command.CommandLabel}: a verb of one or two words, a shortened name, and the name's digest. */
    private static final Pattern NAMED_LABEL = Pattern.compile("([^-]+)-([^-]*).*-[0-9a-f]{8}(?:[.-].*)?");

    private final MaskedNames names;
    private final Mask mask;
    private final Map<String, String> lines = new HashMap<>();

    BundleMask(MaskedNames names) {
        this.names = names;
        this.mask = new Mask(names);
    }

    BundledRun run(BundledRun run) {
        return new BundledRun(
                run.id(),
                mask.apply(run.runbook()),
                run.version(),
                mask.apply(run.cluster()),
                mask.apply(run.stack()),
                mask.apply(run.node()),
                run.state(),
                run.outcome() == null ? null : mask.apply(run.outcome()),
                run.started(),
                run.ended(),
                run.decisions().stream().map(mask::apply).toList());
    }

    BundledFinding finding(BundledFinding finding) {
        return new BundledFinding(
                finding.run(),
                finding.severity(),
                finding.code(),
                mask.redact(finding.subject()),
                mask.redact(finding.text()));
    }

    BundledStep step(BundledStep step) {
        return new BundledStep(step.run(), mask.apply(step.step()), step.state(), mask.redact(step.problem()));
    }

    BundledCommand command(BundledCommand command) {
        return new BundledCommand(
                command.no(),
                command.run(),
                mask.apply(command.step()),
                mask.apply(command.node()),
                label(command.label()),
                command.kind(),
                lines.computeIfAbsent(command.line(), mask::redact),
                command.sent(),
                command.outcome(),
                command.exit(),
                mask.redact(command.detail()),
                mask.redact(command.out()),
                mask.redact(command.err()),
                command.truncated());
    }

    /**
     * Removes the object name from a command's label. The mask would not recognise the shortened name, and its digest
     * would let a reader confirm a guess.
     */
    private String label(String label) {
        Matcher named = NAMED_LABEL.matcher(label);
        return mask.apply(
                named.matches() ? named.group(1) + (names.isWord(named.group(2)) ? "-" + named.group(2) : "") : label);
    }
}
