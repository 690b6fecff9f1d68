package io.quiesce.record.seal.chain;

/**
 * A difference between a chain and what it covers.
 *
 * @param subject names the entry, such as {@code event 17}
 * @param detail a further sentence; may be empty
 */
public record SealFault(Kind kind, String subject, String detail) {

    public enum Kind {
        CHANGED("was changed"),
        MISSING("is missing"),
        ADDED("was added"),
        REORDERED("is out of order"),
        UNLINKED("does not follow the seal before it"),
        UNKNOWN_KEY("is signed with an unknown key");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    public SealFault(Kind kind, String subject) {
        this(kind, subject, "");
    }

    public String sentence() {
        return "%s%s %s. %s"
                .formatted(Character.toUpperCase(subject.charAt(0)), subject.substring(1), kind.words, detail)
                .strip();
    }
}
