package io.quiesce.inventory.sshconfig;

import java.nio.file.Path;
import java.util.Map;

/** The account that runs Quiesce, to which {@code ~}, {@code %u} and variables refer. */
public record LocalUser(String name, Path home, Map<String, String> environment) {

    /** Without the environment, which may hold secrets. */
    @Override
    public String toString() {
        return name;
    }
}
