package io.quiesce.lab;

import io.quiesce.lab.state.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Boots the kernel that the stand-in for {@code apt-get} has installed. */
final class Kernels {

    private Kernels() {}

    /** @param root the file tree of a node */
    static void bootNewest(Path root) {
        Path next = root.resolve("boot/next-release");
        try {
            if (Files.exists(next)) {
                Files.move(next, root.resolve("boot/release"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.deleteIfExists(root.resolve("var/run/reboot-required"));
        } catch (IOException e) {
            throw new LabException("cannot change the kernel in " + root, e);
        }
    }
}
