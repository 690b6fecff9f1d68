package io.quiesce.remote.ssh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The known_hosts files in use: each is read once, and again when it has changed. */
public final class KnownHostsFiles {

    private static final Logger log = LoggerFactory.getLogger(KnownHostsFiles.class);

    private record Version(
            FileTime modified, long size, @Nullable Object inode) {}

    private record Loaded(List<Version> versions, KnownHosts hosts) {}

    private static final Version MISSING = new Version(FileTime.fromMillis(0), -1, null);

    private final Map<List<Path>, Loaded> loaded = new ConcurrentHashMap<>();

    /**
     * Returns the current keys of the files. A file that does not exist trusts no host.
     *
     * @throws IOException if a file cannot be read, since it may revoke a key
     */
    KnownHosts hosts(List<Path> files) throws IOException {
        List<Version> versions = new ArrayList<>();
        for (Path file : files) {
            versions.add(version(file));
        }
        Loaded before = loaded.get(files);
        if (before != null && before.versions().equals(versions)) {
            return before.hosts();
        }
        List<KnownHosts> parts = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            if (!versions.get(i).equals(MISSING)) {
                parts.add(read(files.get(i)));
            }
        }
        KnownHosts hosts = KnownHosts.of(parts);
        loaded.put(files, new Loaded(versions, hosts));
        return hosts;
    }

    private static Version version(Path file) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Version(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
        } catch (NoSuchFileException e) {
            return MISSING;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static KnownHosts read(Path file) throws IOException {
        try {
            // comments may be in any encoding; keys and names are ASCII
            KnownHosts hosts = KnownHosts.parse(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
            for (KnownHosts.UnreadableKeyLine fault : hosts.faults()) {
                log.warn("{} line {} is left out: {}", file, fault.line(), fault.what());
            }
            return hosts;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static IOException unreadable(Path file, IOException e) {
        return new IOException("%s cannot be read: %s".formatted(file, KeyFile.reason(e)), e);
    }
}
