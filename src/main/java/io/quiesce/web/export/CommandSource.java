package io.quiesce.web.export;

import io.quiesce.core.command.Script;
import io.quiesce.runbooks.files.ScriptFiles;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a recorded command came from.
 *
 * @param byUser whether from a diagram or the inventory
 * @param scriptLine the line, if it calls a script; else empty
 */
record CommandSource(
        long no,
        String workId,
        String label,
        boolean byUser,
        @Nullable String scriptSha256,
        String scriptLine) {

    private static final Pattern FURTHER_COMMAND = Pattern.compile("[;|&`(\\n]");

    /**
     * Whether the command is user-defined. That includes a shipped script that was edited, or whose command line runs
     * anything else.
     */
    boolean isUserDefined(ScriptFiles shipped) {
        if (scriptSha256 != null) {
            return FURTHER_COMMAND.matcher(scriptLine.strip()).find()
                    || shipped.calledBy(scriptLine)
                            .map(Script::sha256)
                            .filter(scriptSha256::equals)
                            .isEmpty();
        }
        return byUser;
    }

    boolean isCheck() {
        return label.equals("check") || label.equals("may-stop");
    }
}
