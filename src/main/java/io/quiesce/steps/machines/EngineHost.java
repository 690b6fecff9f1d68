package io.quiesce.steps.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Holds the machine ids of the host that Quiesce runs on, so that no run switches it off. Addresses cannot identify a
 * host: it has many, and in the lab all nodes share one.
 */
@Component
public final class EngineHost {

    private final Set<String> ids = new TreeSet<>();

    /** Only root may read the UUID of the hardware, so the Debian service gets a copy in its runtime directory. */
    @Autowired
    EngineHost(@Value("${quiesce.own-machine-id:}") String configured) {
        this(
                Path.of("/etc/openvstorage_id"),
                Path.of("/etc/machine-id"),
                Path.of("/sys/class/dmi/id/product_uuid"),
                Path.of("/run/quiesce/product_uuid"));
        if (!configured.isBlank()) {
            if (!digits(configured.strip()).matches("[0-9a-f]{32}")) {
                throw new IllegalArgumentException(
                        "quiesce.own-machine-id is '%s', expected a UUID or the 32 hexadecimal digits of a machine id"
                                .formatted(configured));
            }
            ids.add(configured.strip());
        }
    }

    public EngineHost(Path... files) {
        for (Path file : files) {
            try {
                ids.add(Files.readString(file).strip());
            } catch (IOException notThere) {
                // a missing or unreadable file just contributes no id
            }
        }
        ids.removeIf(String::isEmpty);
    }

    public Set<String> ids() {
        return Set.copyOf(ids);
    }

    /**
     * Whether the engine runs in the virtual machine with this UUID. Under KVM, systemd also uses it for a new machine
     * id.
     */
    public boolean hasUuid(String uuid) {
        String plain = digits(uuid);
        // SMBIOS 2.6 changed the byte order of the first three fields, and hypervisor and guest may disagree
        String swapped = plain.replaceFirst("(..)(..)(..)(..)(..)(..)(..)(..)", "$4$3$2$1$6$5$8$7");
        return ids.stream().map(EngineHost::digits).anyMatch(id -> id.equals(plain) || id.equals(swapped));
    }

    private static String digits(String id) {
        return id.replace("-", "").toLowerCase(Locale.ROOT);
    }
}
