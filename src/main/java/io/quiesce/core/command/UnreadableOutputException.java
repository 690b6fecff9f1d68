package io.quiesce.core.command;

import io.quiesce.core.basics.SecretMask;
import java.util.Collection;

/** A program answered in a form that we do not know. It is never read as "nothing" or "zero". */
public final class UnreadableOutputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * @param what what was being read, such as "virsh list"
     * @param line the line that was not understood, as the host printed it
     * @param expected what would have been understood
     */
    public UnreadableOutputException(String what, String line, String expected) {
        super("%s printed '%s', expected %s".formatted(what, excerpt(SecretMask.KNOWN.hide(line)), expected));
    }

    /** Joins the messages of several unreadable outputs. */
    public UnreadableOutputException(Collection<String> messages) {
        super(String.join("; ", messages));
    }

    private static String excerpt(String line) {
        return line.length() <= 300 ? line : line.substring(0, 300) + "…";
    }
}
