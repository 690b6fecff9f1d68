package io.quiesce.access.directory;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a directory says about a person. Unknown texts are empty.
 *
 * @param source {@code ldap}, or the issuer of OpenID Connect
 * @param subject the id that the person keeps for good, also when renamed
 * @param name the login name as the directory has it, not as it was typed
 * @param isMailVerified whether the source vouches for the address
 */
public record DirectoryPerson(
        String source,
        String subject,
        String name,
        String firstName,
        String lastName,
        String mail,
        boolean isMailVerified,
        Memberships memberships,
        Standing standing) {

    /**
     * Whether the person can log in at the source.
     *
     * @param passwordChangedAt the epoch if the source does not tell
     */
    public record Standing(boolean isLocked, Instant passwordChangedAt) {
        public static final Standing GOOD = new Standing(false, Instant.EPOCH);
    }

    /** Only ASCII, since other letters can look alike, or be equal for one system and not for another. */
    private static final Pattern ID = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._@+-]{0,63}");

    private static final int MAX_TEXT = 255;

    public DirectoryPerson {
        name = plain(name);
        firstName = plain(firstName);
        lastName = plain(lastName);
        mail = plain(mail);
    }

    /** Returns the ids of our groups that the source grants for certain. */
    public Set<String> groups() {
        return memberships.groups();
    }

    /** Returns the name in the form of an id; empty if it cannot be one. */
    public static Optional<String> idOf(String name) {
        return Optional.of(name.strip()).filter(ID.asMatchPredicate()).map(id -> id.toLowerCase(Locale.ROOT));
    }

    private static String plain(String text) {
        String line = text.replaceAll("\\p{Cntrl}", " ").strip();
        return line.substring(0, Math.min(line.length(), MAX_TEXT));
    }
}
