package io.quiesce.remote.hosts;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Work on a host that a reboot or a power-off must not interrupt.
 *
 * @param pid the process, or a dash if the host does not name it
 * @param name the program, or the name that an inhibitor gives itself
 * @param detail the lock file or the inhibitor's reason; may be empty
 */
public record Blocker(Kind kind, String pid, String name, String detail) {

    private static final Pattern LINE = Pattern.compile("(package|inhibitor|unknown)\\|(\\d+|-)\\|([^|]*)\\|(.*)");

    /** What blocks. */
    public enum Kind {
        PACKAGE_MANAGER,
        INHIBITOR,
        /** A program that would have known did not answer. */
        UNKNOWN
    }

    /** Reads a line of {@link BlockerProbe}. */
    static Blocker parse(String line) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            throw new UnreadableOutputException("the package locks and inhibitors", line, "kind|pid|name|detail");
        }
        Kind kind = switch (fields.group(1)) {
            case "package" -> Kind.PACKAGE_MANAGER;
            case "inhibitor" -> Kind.INHIBITOR;
            default -> Kind.UNKNOWN;
        };
        return new Blocker(kind, fields.group(2), fields.group(3), fields.group(4));
    }

    /** Describes the blockers in one sentence, without a full stop. */
    public static String text(List<Blocker> blockers) {
        return blockers.stream().map(Blocker::text).collect(Collectors.joining("; "));
    }

    private String text() {
        String holder = (name.isEmpty() ? "a process" : name) + (pid.equals("-") ? "" : " (pid " + pid + ")");
        return switch (kind) {
            case PACKAGE_MANAGER -> holder + (detail.isEmpty() ? " is running" : " holds " + detail);
            case INHIBITOR -> holder + " inhibits the shutdown" + (detail.isEmpty() ? "" : ": " + detail);
            case UNKNOWN -> "%s does not list %s".formatted(name, detail);
        };
    }
}
