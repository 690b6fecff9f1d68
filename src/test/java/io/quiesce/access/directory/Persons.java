package io.quiesce.access.directory;

import io.quiesce.access.directory.DirectoryPerson.Standing;
import java.util.Map;
import java.util.Set;

/** Makes what a source says about a person who can log in. */
public final class Persons {

    private Persons() {}

    /** The address is verified. */
    public static DirectoryPerson of(String source, String id, String name, String mail, String... groups) {
        return new DirectoryPerson(
                source,
                id,
                name,
                "",
                "",
                mail,
                true,
                new Memberships(Map.of("groups", Set.of(groups)), Map.of()),
                Standing.GOOD);
    }

    public static DirectoryPerson unverified(DirectoryPerson person) {
        return new DirectoryPerson(
                person.source(),
                person.subject(),
                person.name(),
                "",
                "",
                person.mail(),
                false,
                person.memberships(),
                person.standing());
    }
}
