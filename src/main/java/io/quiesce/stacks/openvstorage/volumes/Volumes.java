package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Lists the volumes of the vPools that a node serves, and flushes them to the backend with a snapshot.
 *
 * <p>Each call sends one command for all vPools of the node. The volumedriver serialises these calls anyway
 * (src/filesystem/XMLRPC.cpp of openvstorage/volumedriver). Each action works on the volumes that the node owns at that
 * moment, and reports the others as not local. A client of volumedriver 5 waits for each volume's owner without a
 * timeout. The script therefore limits each request, so a hung owner hides only its own volumes.
 */
@Sends(
        value = "python2.7 with volumedriver.storagerouter.storagerouterclient",
        source = "openvstorage/volumedriver 5.4 and 6.1, src/filesystem-python-client/StorageRouterClient.cpp")
public final class Volumes {

    /** The prefix of the names of all snapshots that Quiesce creates. */
    public static final String PREFIX = "quiesce-";

    /** The script's time limit on a node with few volumes. The script extends it for each volume that it queries. */
    private static final Duration MIN_TIMEOUT = Duration.ofMinutes(5);

    /** The hard limit for any number of volumes. The script itself never hangs, so it normally ends much earlier. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration MARGIN = Duration.ofSeconds(15);

    /** The timeout for asking the owner about one volume. A healthy owner answers in milliseconds. */
    private static final Duration OWNER_TIMEOUT = Duration.ofSeconds(10);

    private static final Pattern NAME = Pattern.compile("quiesce-[A-Za-z0-9._-]{1,100}");

    private static final Pattern BEGINNING_OF_NAME = Pattern.compile("quiesce-[A-Za-z0-9._-]{0,99}");
    static final String SCRIPT = resource("volumes.py");

    /** Where libvirt describes virtual machines. Only the second folder has transient ones, and hot-plugged disks. */
    private static final List<String> DOMAINS = List.of("/etc/libvirt/qemu", "/var/run/libvirt/qemu");

    /** Keeps a list of volume ids somewhat below the length limit of a Linux command line. */
    public static final int MAX_IDS = 2000;

    private final CommandRunner runner;
    private final Duration ownerTimeout;
    private final List<String> domains;
    private final List<String> expected;

    public Volumes(CommandRunner runner) {
        this(runner, runner.probeTimeouts().scale(OWNER_TIMEOUT), DOMAINS);
    }

    Volumes(CommandRunner runner, Duration ownerTimeout, List<String> domains) {
        this(runner, ownerTimeout, domains, List.of());
    }

    private Volumes(CommandRunner runner, Duration ownerTimeout, List<String> domains, List<String> expected) {
        this.runner = runner;
        this.ownerTimeout = ownerTimeout;
        this.domains = domains;
        this.expected = expected;
    }

    /**
     * Returns a copy that asks about these volumes even if the node no longer lists them as its own. With volumedriver 6,
     * only that tells a stopped volume from one that has moved.
     */
    public Volumes expecting(List<String> ids) {
        return new Volumes(runner, ownerTimeout, domains, ids);
    }

    /** Lists all volumes that the node sees. Its own volumes come with their details and Quiesce's snapshots. */
    public Reading<VolumeReport> list(Target target, List<VPoolAccess> pools) {
        return probe(target, "list", "List the volumes", pools, Map.of("prefix", PREFIX));
    }

    /**
     * Lists the snapshots that begin with {@code prefix} on the volumes that the node owns.
     *
     * @param except ids of volumes to skip because their owner is off; an old client would wait for each of them
     */
    public Reading<VolumeReport> leftovers(Target target, List<VPoolAccess> pools, String prefix, Set<String> except) {
        String ours = checked(prefix, BEGINNING_OF_NAME);
        return probe(
                target,
                "leftovers",
                "Look for leftover snapshots",
                pools,
                Map.of("prefix", ours, "except", new TreeSet<>(except)));
    }

    /** Makes the snapshot on each volume that the node owns, unless it exists. This change is safe to repeat. */
    public Reading<VolumeReport> createSnapshots(Target target, List<VPoolAccess> pools, String snapshot) {
        return run(
                target,
                changeCommand("begin", pools, Map.of("snapshot", checked(snapshot, NAME)))
                        .describedAs("Flush the volumes, with a snapshot of each"));
    }

    /**
     * Reads {@code in_backend} of each snapshot, and makes the snapshots that are missing. A change that may be
     * repeated; see {@code poll} in {@code volumes.py}.
     */
    public Reading<VolumeReport> snapshotAndPoll(Target target, List<VPoolAccess> pools, String snapshot) {
        return run(
                target,
                changeCommand("poll", pools, Map.of("snapshot", checked(snapshot, NAME), "begin", true))
                        .describedAsPoll("whether the backend has the snapshots"));
    }

    /**
     * Deletes the snapshot, and those of early flushes, from each volume that the node owns. Then checks that they are
     * gone. This change is safe to repeat.
     */
    public Reading<VolumeReport> deleteSnapshots(Target target, List<VPoolAccess> pools, String snapshot) {
        return run(
                target,
                changeCommand("end", pools, Map.of("snapshot", checked(snapshot, NAME)))
                        .describedAs("Remove the snapshots of the flush"));
    }

    /**
     * Starts the volumes that their owner does not run, and reports only those. This change is safe to repeat. Uses no
     * force, so the owner refuses if writes could be lost (docs/restartVolume.md of openvstorage/volumedriver).
     *
     * @param except volume ids that stay as they are
     */
    public Reading<VolumeReport> restart(Target target, List<VPoolAccess> pools, Set<String> except) {
        return run(
                target,
                changeCommand("restart", pools, Map.of("except", new TreeSet<>(except)))
                        .describedAs("Restart the stopped volumes"));
    }

    private static String checked(String value, Pattern form) {
        if (!form.matcher(value).matches()) {
            throw new IllegalArgumentException("'%s' is no snapshot of ours, expected %s".formatted(value, NAME));
        }
        return value;
    }

    private Reading<VolumeReport> probe(
            Target target, String action, String name, List<VPoolAccess> pools, Map<String, Object> request) {
        return run(
                target,
                Command.readOnly("volumes-" + action, line(action, pools, request), MAX_TIMEOUT.plus(MARGIN))
                        .describedAs(name));
    }

    private Command changeCommand(String action, List<VPoolAccess> pools, Map<String, Object> request) {
        return Command.change("volumes-" + action, line(action, pools, request), MAX_TIMEOUT.plus(MARGIN));
    }

    private Reading<VolumeReport> run(Target target, Command command) {
        CommandResult result = runner.run(target, command.withInput(SCRIPT));
        if (command.kind().isChange() && result instanceof Exited) {
            // the script is safe to repeat, and the next call must do the remaining work, not replay this result
            runner.forget(target, command.id());
        }
        return Reading.of(result, Volumes::parse);
    }

    private String line(String action, List<VPoolAccess> pools, Map<String, Object> request) {
        if (pools.isEmpty()) {
            throw new IllegalArgumentException("no vPool was selected; an empty selection is never 'all'");
        }
        Map<String, Object> arguments = new LinkedHashMap<>(request);
        arguments.put("pools", pools);
        arguments.put("domains", domains);
        if (!expected.isEmpty()) {
            arguments.put("expect", expected.size() > MAX_IDS ? "all" : expected);
        }
        // the margin lets the script print its partial results before the timeout kills it
        arguments.put("seconds", MIN_TIMEOUT.minus(MARGIN).toSeconds());
        arguments.put("longest", MAX_TIMEOUT.minus(MARGIN).toSeconds());
        arguments.put("patience", ownerTimeout.toSeconds());
        String seconds = Long.toString(MAX_TIMEOUT.toSeconds());
        return CommandLine.build("timeout", "-s", "KILL", seconds, "python2.7", "-", action, Json.write(arguments));
    }

    static Reading<VolumeReport> parse(Exited exited) {
        if (exited.code() == 127) {
            return new NotRead<>("python2.7 is not installed, and the volumedriver's client needs it", exited);
        }
        if (exited.code() == 137) {
            return new NotRead<>("the volumedriver did not answer within " + MAX_TIMEOUT.toSeconds() + " s", exited);
        }
        if (!exited.ok()) {
            return new NotRead<>("the volumedriver's client failed: " + Reading.endingText(exited), exited);
        }
        return new Read<>(new VolumeReportParser().parse(exited.out().lines()));
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Volumes.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
