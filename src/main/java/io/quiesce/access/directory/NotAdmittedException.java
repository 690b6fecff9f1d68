package io.quiesce.access.directory;

/** The directory has identified a person, who may not log in all the same. The message is a sentence for them. */
public final class NotAdmittedException extends Exception {

    private static final long serialVersionUID = 1L;

    public enum Reason {
        NO_GROUP("'%s' is in no group of the directory that may use Quiesce."),
        BAD_NAME("Your user name in the directory is '%s', expected 1 to 64 ASCII letters, digits or . _ @ + -"),
        LOCAL_ACCOUNT("The name '%s' belongs to a local account. Ask an administrator."),
        LOCKED("The directory has locked the account '%s', or it has expired."),
        GROUPS_UNKNOWN("The directory cannot return the groups of '%s' right now; see the server log."),
        NOT_JOINED(
                "Another login has an account with the name '%s'. If that is yours, ask an administrator to join the two on the page Accounts."),
        NAME_TAKEN("The name '%s' belongs to the account of another person. Ask an administrator.");

        private final String sentence;

        Reason(String sentence) {
            this.sentence = sentence;
        }
    }

    private final Reason reason;

    NotAdmittedException(Reason reason, String name) {
        super(reason.sentence.formatted(name));
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
