package io.quiesce.access.directory;

import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The three settings that can say where a secret is. Their names end in -file, -env and -command. */
final class SecretSetting {

    private SecretSetting() {}

    /** @throws InvalidSsoSettingException unless exactly one of the three is not empty */
    static SecretSource toSource(String name, String file, String variable, String command) {
        if (Stream.of(file, variable, command).filter(value -> !value.isEmpty()).count() != 1) {
            throw new InvalidSsoSettingException(
                    name + "-file", file, "exactly one of it, %s-env and %s-command".formatted(name, name));
        }
        if (!file.isEmpty()) {
            return new SecretFile(Path.of(file));
        }
        return variable.isEmpty()
                ? new SecretCommand(command, Path.of("").toAbsolutePath())
                : new SecretVariable(variable);
    }
}
