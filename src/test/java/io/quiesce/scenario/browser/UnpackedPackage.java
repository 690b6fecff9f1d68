package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.scenario.engines.Forked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The Debian package in a folder. Its service and its command start as shipped, with their paths moved into the folder. */
record UnpackedPackage(Path root) {

    private static final Path DEB = Path.of("target/quiesce.deb");

    static UnpackedPackage in(Path root) throws IOException, InterruptedException {
        assumeTrue(Files.exists(DEB), "There is no " + DEB + ". Build it with -Psystem,deb.");
        Process unpack = new ProcessBuilder("dpkg-deb", "-x", DEB.toString(), root.toString()).start();
        assertThat(unpack.waitFor()).as("the exit code of dpkg-deb").isZero();
        return new UnpackedPackage(root);
    }

    Forked startService() throws IOException {
        Path directory = Files.createDirectories(Path.of(unitSetting("WorkingDirectory")));
        return Forked.command(
                directory, "service", List.of(unitSetting("ExecStart").split(" ")));
    }

    Forked startCommand(String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of("sh", "-c", relocated("usr/bin/quiesce"), "quiesce"));
        line.addAll(List.of(arguments));
        return Forked.command(root, "command", line);
    }

    private String unitSetting(String key) throws IOException {
        return relocated("usr/lib/systemd/system/quiesce.service")
                .lines()
                .filter(line -> line.startsWith(key + "="))
                .findFirst()
                .orElseThrow()
                .substring(key.length() + 1);
    }

    private String relocated(String file) throws IOException {
        return Files.readString(root.resolve(file))
                .replace("/usr/bin/java", System.getProperty("java.home") + "/bin/java")
                .replaceAll("/(usr/share|etc|var/lib|var/cache)/quiesce", root + "$0");
    }
}
