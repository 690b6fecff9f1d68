package io.quiesce.run.reload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes small inventories of loopback nodes. */
public final class InventoryOnDisk {

    private InventoryOnDisk() {}

    /** @param parts clusters, and then sites */
    public static String text(String... parts) {
        return """
                quiesce:
                  ssh: { identity: '%1$s/no-identity', known-hosts: '%1$s/no-known-hosts' }
                  clusters:
                """.formatted(Path.of("src/test/resources/engine").toAbsolutePath()) + String.join("", parts);
    }

    /** @param nodes each as {@code name:port} */
    public static String cluster(String name, String stack, String... nodes) {
        return "    - name: %s\n      stack: %s\n      nodes:\n".formatted(name, stack)
                + Stream.of(nodes)
                        .map(node -> "        - name: %s\n          address: 127.0.0.1:%s\n"
                                .formatted((Object[]) node.split(":")))
                        .collect(Collectors.joining());
    }

    /** A BMC for the last node. The inventory is faulty while the certificate's file is missing. */
    public static String bmc(String certificate) {
        return "          power: { redfish: { url: 'https://127.0.0.1:2443', user: u, password-env: P, certificate: %s } }\n"
                .formatted(certificate);
    }

    public static String site(String name, String tiers) {
        return "  sites: [{ name: %s, tiers: %s }]\n".formatted(name, tiers);
    }

    public static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
