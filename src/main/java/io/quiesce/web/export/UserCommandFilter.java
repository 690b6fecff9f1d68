package io.quiesce.web.export;

import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledFinding;
import io.quiesce.core.api.SupportBundle.BundledStep;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.folder.RunbookFiles;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Removes user-defined commands from a support bundle: their command lines, their output, and the texts that may quote
 * them. They can contain anything, so masking is not enough.
 */
final class UserCommandFilter {

    /** The codes of the findings that quote a user's line or its output, also one of another run. */
    private static final Pattern QUOTING = Pattern.compile(
            "application\\.state-unknown|battery\\.accepted|diagram\\.(invalid-.*|rule-exception)|host\\.programs-seem-missing"
                    + "|open-change\\..*|patch\\.(need-unknown|says-not-needed)|series\\.no-plan|.*\\.application-unknown");

    private final boolean areIncluded;
    private final ScriptFiles shipped = ScriptFiles.of(RunbookFiles.scriptsInJar());
    private final Set<Long> ownCommands = new HashSet<>();
    private final Map<String, Boolean> hasOwnByWork = new HashMap<>();
    private final Map<String, Long> withheld = new TreeMap<>(Map.of("commands", 0L, "findings", 0L, "steps", 0L));
    private boolean hasOwnCheck;

    UserCommandFilter(boolean areIncluded) {
        this.areIncluded = areIncluded;
    }

    /** Call it for all commands of the bundle's runs, before anything is filtered. */
    void add(CommandSource command) {
        boolean isOwn = command.isUserDefined(shipped);
        hasOwnByWork.merge(command.workId(), isOwn, Boolean::logicalOr);
        if (isOwn) {
            ownCommands.add(command.no());
            hasOwnCheck |= command.isCheck();
        }
    }

    /** Keeps the reason why a command was never sent, because Quiesce wrote that text itself. */
    BundledCommand command(BundledCommand command) {
        if (!withholds("commands", ownCommands.contains(command.no()))) {
            return command;
        }
        return new BundledCommand(
                command.no(),
                command.run(),
                command.step(),
                command.node(),
                command.label(),
                command.kind(),
                "",
                command.sent(),
                command.outcome(),
                command.exit(),
                "not started".equals(command.outcome()) ? command.detail() : "",
                "",
                "",
                false);
    }

    BundledFinding finding(BundledFinding finding) {
        String code = finding.code();
        boolean mayQuote = code == null
                ? !ownCommands.isEmpty()
                : QUOTING.matcher(code).matches() || (hasOwnCheck && code.startsWith("check."));
        return withholds("findings", mayQuote)
                ? new BundledFinding(finding.run(), finding.severity(), code, finding.subject(), "")
                : finding;
    }

    /** A step without commands, such as that of a series, may quote the failure of another step's command. */
    BundledStep step(String workId, BundledStep step) {
        boolean mayQuote = !step.problem().isEmpty() && hasOwnByWork.getOrDefault(workId, !ownCommands.isEmpty());
        return withholds("steps", mayQuote) ? new BundledStep(step.run(), step.step(), step.state(), "") : step;
    }

    private boolean withholds(String list, boolean isOwn) {
        if (areIncluded || !isOwn) {
            return false;
        }
        withheld.merge(list, 1L, Long::sum);
        return true;
    }

    Map<String, Long> withheld() {
        return withheld;
    }
}
