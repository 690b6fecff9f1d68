package io.quiesce.inventory;

import java.nio.file.Path;

/**
 * The location of a secret, never the secret itself.
 *
 * <p>A secret file must exist when the inventory is read. Its content is read for each request, because secrets can
 * change while the application runs.
 */
public sealed interface SecretSource {

    /** The first line of a file. */
    record SecretFile(Path file) implements SecretSource {}

    /** A variable of the environment in which Quiesce was started. */
    record SecretVariable(String name) implements SecretSource {}
}
