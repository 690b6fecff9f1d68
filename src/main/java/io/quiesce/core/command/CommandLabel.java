package io.quiesce.core.command;

import org.apache.commons.codec.digest.DigestUtils;

/** Short names for commands that act on a named thing: readable, unique, and within the grammar of a command's id. */
public final class CommandLabel {

    private static final int READABLE = 40;

    private CommandLabel() {}

    /** {@code vm-shutdown} and {@code web 01} give {@code vm-shutdown-web_01-} and eight digits of the name's hash. */
    public static String build(String verb, String name) {
        String readable = name.replaceAll("[^A-Za-z0-9._-]", "_");
        if (readable.length() > READABLE) {
            readable = readable.substring(0, READABLE);
        }
        return verb + "-" + readable + "-" + DigestUtils.sha256Hex(name).substring(0, 8);
    }
}
