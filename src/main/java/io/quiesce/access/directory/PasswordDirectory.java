package io.quiesce.access.directory;

import io.quiesce.core.refusal.RequestRefused;
import java.util.Optional;

/** A directory that checks passwords. */
public interface PasswordDirectory {

    /**
     * @param isKnown whether the directory has an entry of this name
     * @param person present only if the password is right
     */
    record Answer(boolean isKnown, Optional<DirectoryPerson> person) {}

    /** @throws RequestRefused if the password could not be checked */
    Answer check(String name, String password);
}
