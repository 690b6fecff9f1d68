package io.quiesce.inventory;

import java.nio.file.Path;

/**
 * The location of a secret, never the secret itself.
 *
 * <p>The secret need not exist when the inventory is read. It is fetched when it is used, because it can change, and
 * because its store may be off.
 */
public sealed interface SecretSource {

    /** A file on the host that runs Quiesce. */
    record SecretFile(Path file) implements SecretSource {}

    /** A variable of the environment in which Quiesce was started. */
    record SecretVariable(String name) implements SecretSource {}

    /**
     * A command that prints the secret, on the host that runs Quiesce.
     *
     * @param line a line for {@code sh}
     * @param folder its working directory
     */
    record SecretCommand(String line, Path folder) implements SecretSource {

        /** Without the line, which may hold a token for the store. */
        @Override
        public String toString() {
            return "SecretCommand";
        }
    }
}
