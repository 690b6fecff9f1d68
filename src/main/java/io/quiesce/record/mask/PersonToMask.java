package io.quiesce.record.mask;

/** A person with a login. Unknown fields are empty strings. */
public record PersonToMask(String login, String firstName, String lastName, String email) {

    public static PersonToMask of(String login) {
        return new PersonToMask(login, "", "", "");
    }
}
