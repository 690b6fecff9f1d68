package io.quiesce.remote.ssh;

/**
 * Why a key, a certificate or an agent cannot be used for a login.
 *
 * @param subject such as {@code the key /etc/quiesce/key}
 * @param detail the rest of the clause, such as {@code was refused}
 */
public record KeyFault(Cause cause, String subject, String detail) {

    public enum Cause {
        UNREADABLE("Correct the path, or let the user who runs Quiesce read the file."),
        ENCRYPTED("Set ssh.passphrase-file, -env or -command, or add the key to an agent."),
        /** A certificate is outside its period of validity. */
        EXPIRED("Have the key signed again, and check the clock."),
        REFUSED("Check the user, and authorize the key on the server."),
        NO_AGENT("Start the agent and add a key, or correct ssh.agent.");

        private final String remedy;

        Cause(String remedy) {
            this.remedy = remedy;
        }
    }

    private static final int MAX_FOREIGN_TEXT = 300;

    /** One clause, without a full stop. */
    public String text() {
        return subject + " " + detail;
    }

    /** The fault and its remedy. */
    public String sentences() {
        return "SSH: %s. %s".formatted(text(), cause.remedy);
    }

    /** Makes text from a server, an agent or a file fit for a message. */
    static String printable(String text) {
        String line = text.replaceAll("\\p{C}", "?");
        return line.length() <= MAX_FOREIGN_TEXT ? line : line.substring(0, MAX_FOREIGN_TEXT) + "…";
    }
}
