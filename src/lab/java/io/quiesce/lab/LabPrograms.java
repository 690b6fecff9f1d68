package io.quiesce.lab;

import io.quiesce.lab.state.LabException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The lab's own programs, written out of the jar, and the Python that runs them. */
final class LabPrograms {

    /** The script that starts commands. It is a resource of this package, not of a folder of stand-ins. */
    static final String LAUNCHER = "launcher.py";

    private static final long PROGRAM_SECONDS = 60;

    private final Path directory;
    private final Path python;

    private LabPrograms(Path directory, Path python) {
        this.directory = directory;
        this.python = python;
    }

    /** Writes a resource folder to a directory, from a jar or from classes, and finds Python. */
    static LabPrograms extract(String folder, Path directory) {
        try {
            Set<Path> written = copyFolder(folder, directory);
            if (written.isEmpty()) {
                throw new LabException("the lab's programs are missing: no resources under " + folder);
            }
            Path launcher = directory.resolve(LAUNCHER);
            copy(new ClassPathResource(LAUNCHER, LabPrograms.class), launcher);
            written.add(launcher);
            removeOthers(directory, written);
        } catch (IOException e) {
            throw new LabException("cannot write the lab's programs to " + directory, e);
        }
        return new LabPrograms(directory, LabPython.find());
    }

    private static Set<Path> copyFolder(String folder, Path directory) throws IOException {
        Set<Path> written = new HashSet<>();
        PathMatchingResourcePatternResolver resources = new PathMatchingResourcePatternResolver();
        for (Resource root : resources.getResources("classpath*:" + folder + "/")) {
            URL from = root.getURL();
            for (Resource resource : resources.getResources(from + "**")) {
                String inside =
                        resource.getURL().toString().substring(from.toString().length());
                String name = URLDecoder.decode(inside.replace("+", "%2B"), StandardCharsets.UTF_8);
                if (!name.isEmpty() && !name.endsWith("/") && resource.isReadable()) {
                    Path target = directory.resolve(name);
                    copy(resource, target);
                    written.add(target);
                }
            }
        }
        return written;
    }

    private static void copy(Resource resource, Path target) throws IOException {
        Files.createDirectories(target.resolveSibling(""));
        Path fresh = target.resolveSibling(target.getFileName() + ".new");
        try (InputStream in = resource.getInputStream()) {
            Files.copy(in, fresh, StandardCopyOption.REPLACE_EXISTING);
        }
        if (!fresh.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + target + " executable");
        }
        Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Deletes the files that an earlier version left behind, so that Python cannot import them. */
    private static void removeOthers(Path directory, Set<Path> written) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (!written.contains(file) && !file.toString().contains("__pycache__")) {
                    Files.delete(file);
                }
            }
        }
    }

    Path python() {
        return python;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** The definitions of clusters that this lab knows, one file each, named after the cluster. */
    List<Path> clusterDefinitions() {
        try (Stream<Path> files = Files.list(directory.resolve("clusters"))) {
            return files.filter(f -> f.toString().endsWith(".json"))
                    .sorted(Comparator.comparing(LabPrograms::clusterName))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new LabException("cannot list the lab's clusters", e);
        }
    }

    static String clusterName(Path definition) {
        return String.valueOf(definition.getFileName()).replaceFirst("\\.json$", "");
    }

    /** Creates the initial state of a cluster from its definition. */
    void seed(Path clusterDirectory, Path definition, double pace) {
        run(pace, file("seed.py").toString(), clusterDirectory.toString(), definition.toString());
    }

    /** Writes the programs of a cluster's nodes again if the lab has moved, or Python or the stand-ins have changed. */
    void refresh(Path clusterDirectory, double pace) {
        runIfPresent(file("refresh.py"), clusterDirectory, pace);
    }

    /** Brings a cluster's files up to the current time. */
    void settle(Path clusterDirectory, double pace) {
        runIfPresent(file("settle.py"), clusterDirectory, pace);
    }

    private void runIfPresent(Path program, Path clusterDirectory, double pace) {
        if (Files.exists(program)) {
            run(pace, program.toString(), clusterDirectory.toString());
        }
    }

    private void run(double pace, String program, String... arguments) {
        // skip the unused site packages, and share one bytecode cache with the nodes' programs
        Path compiled = directory.resolveSibling(".pycache");
        List<String> command =
                new ArrayList<>(List.of(python.toString(), "-SEs", "-X", "pycache_prefix=" + compiled, program));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LAB_PACE", Double.toString(pace));
        try {
            runToSuccess(program, builder);
        } catch (IOException e) {
            throw new LabException("the lab's program " + program + " cannot run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted while waiting for " + program);
        }
    }

    private static void runToSuccess(String program, ProcessBuilder builder) throws IOException, InterruptedException {
        Path output = Files.createTempFile("quiesce-lab", ".txt");
        try {
            Process process = builder.redirectOutput(output.toFile()).start();
            boolean ended = process.waitFor(PROGRAM_SECONDS, TimeUnit.SECONDS);
            if (!ended) {
                process.destroyForcibly();
            }
            if (!ended || process.exitValue() != 0) {
                throw new LabException("the lab's program " + program + " failed: "
                        + Files.readString(output).strip());
            }
        } finally {
            Files.delete(output);
        }
    }
}
