package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code vxfenadm -d}. I/O fencing is settled when each of its members is {@code running}. The layout is taken
 * from other programs that parse this output in production.
 */
public final class FencingState {

    private static final Pattern OWN_LINE = Pattern.compile("Fencing|\\sin\\s+state\\s");
    private static final String TITLE = "I/O Fencing Cluster Information:";
    private static final Pattern MEMBER = Pattern.compile("\\s*\\*?\\s*(\\d+)\\s+\\([^()]+\\)\\s*");
    private static final Pattern STATE =
            Pattern.compile("\\s*node\\s+(\\d+)\\s+in\\s+state\\s+\\d+\\s+\\(([^()]+)\\)\\s*");
    private static final Pattern OTHER = Pattern.compile("\\s*[A-Z][A-Za-z0-9/ ]*:(?:\\s.*)?");

    private FencingState() {}

    /** Whether any member is not {@code running}, for example because it is being fenced out or is still starting. */
    public static boolean isUnsettled(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("vxfenadm -d", lines, OWN_LINE);
        Set<String> members = new TreeSet<>();
        Set<String> withState = new TreeSet<>();
        boolean unsettled = false;
        for (String line : printed.linesBelow(TITLE)) {
            Matcher member = MEMBER.matcher(line);
            Matcher state = STATE.matcher(line);
            if (member.matches()) {
                members.add(member.group(1));
            } else if (state.matches()) {
                withState.add(state.group(1));
                unsettled |= !state.group(2).equals("running");
            } else if (!OTHER.matcher(line).matches()) {
                throw printed.refuse(line, "'Fencing …: …', a member or 'node 0 in state 8 (running)'");
            }
        }
        if (members.isEmpty() || !members.equals(withState)) {
            throw printed.lacks("members, and the state of each");
        }
        return unsettled;
    }
}
