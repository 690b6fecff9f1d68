package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Table;
import io.quiesce.app.cli.Text;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.remote.ssh.HostKeyScan;
import io.quiesce.remote.ssh.SshCommandRunner;
import io.quiesce.remote.ssh.SshSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Adds unknown host keys to known_hosts, and never removes or replaces one. It works in rounds, because the hosts
 * behind a jump host can be asked only once that host is trusted.
 */
@Command(
        name = "keyscan",
        description = "Show the fingerprints of unknown host keys, and add the keys once you confirm.")
final class KeyscanCommand implements Callable<Integer> {

    private final Console console;

    @Option(names = "--inventory", paramLabel = "FILE", description = "Default: inventory.yml.")
    private Path file = Path.of("inventory.yml");

    @Option(names = "--cluster", paramLabel = "NAME", description = "Scan only the nodes of this cluster.")
    private @Nullable String cluster;

    @Option(
            names = "--accept",
            paramLabel = "FINGERPRINT",
            description = "Add the key with this SHA256:... fingerprint without asking.")
    private List<String> accepted = new ArrayList<>();

    /** @param host the name under which known_hosts lists it */
    record Key(String host, String type, String fingerprint, String file, boolean jumpHost, boolean added) {}

    record Failure(String node, Reason reason, String problem, String remedy) {}

    record Report(List<Key> keys, List<Failure> failures) {}

    KeyscanCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        for (String fingerprint : accepted) {
            if (!fingerprint.matches("SHA256:[A-Za-z0-9+/]{43}")) {
                throw CliException.usage(
                        "--accept is '%s', expected SHA256: and 43 characters, as 'ssh-keygen -l' prints them."
                                .formatted(fingerprint));
            }
        }
        Inventory inventory = AllNodes.narrowed(InventoryCommand.require(file), cluster);
        Report report;
        try (SshCommandRunner runner = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            report = collect(AllNodes.byTarget(inventory), runner);
        }
        report.failures()
                .forEach(failure ->
                        console.line(Text.bad(failure.node()), ": ", failure.problem(), ". ", failure.remedy()));
        long added = report.keys().stream().filter(Key::added).count();
        long left = report.keys().size() - added;
        boolean done = left == 0 && report.failures().isEmpty();
        console.line("Keys added: %d.".formatted(added), done ? " All hosts are known." : "");
        if (left > 0) {
            console.line("Not added: %d. Answer yes on a terminal, or name each with --accept.".formatted(left));
        }
        console.document(report);
        return done ? Exit.OK : Exit.FAULT;
    }

    private Report collect(Map<Target, Node> nodes, SshCommandRunner runner) {
        List<Key> keys = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        Set<List<Object>> offered = new HashSet<>();
        Map<Target, Node> open = new LinkedHashMap<>(nodes);
        while (!open.isEmpty()) {
            console.progress("Scanning host keys…");
            Map<Target, List<HostKeyScan>> scans =
                    AllNodes.mapInParallel(open, (target, node) -> scan(runner, target, node));
            List<HostKeyScan.Unknown> fresh = scans.values().stream()
                    .flatMap(found -> unknown(found).stream())
                    .filter(key -> offered.add(entryKey(key)))
                    .toList();
            List<HostKeyScan.Unknown> added = offer(fresh);
            fresh.forEach(key -> keys.add(shown(key, added.contains(key))));
            scans.forEach((target, found) -> {
                if (unknown(found).stream().noneMatch(key -> needsAnotherScan(key, added))) {
                    open.remove(target);
                    failures.addAll(failures(target, found));
                }
            });
        }
        return new Report(keys, failures);
    }

    /**
     * Whether to scan a node again. Trusting its jump host makes it reachable. And if a different key was added under
     * the same name, the next scan reports this key as changed.
     */
    private static boolean needsAnotherScan(HostKeyScan.Unknown key, List<HostKeyScan.Unknown> added) {
        return added.stream()
                .filter(other -> entryKey(other).equals(entryKey(key)))
                .anyMatch(other -> key.isJumpHost() || !other.line().equals(key.line()));
    }

    /** Scans the node, and the host on which its ipmitool runs. */
    private static List<HostKeyScan> scan(SshCommandRunner runner, Target target, Node node) {
        List<HostKeyScan> scans = new ArrayList<>(List.of(runner.scan(target)));
        if (node.power().orElse(null) instanceof Bmc.Ipmi ipmi) {
            ipmi.through().ifPresent(host -> scans.add(runner.scan(host, node.ssh())));
        }
        return scans;
    }

    /**
     * Identifies a known_hosts entry. Only one key is added per file and name, even if different hosts answer to that
     * name.
     */
    private static List<Object> entryKey(HostKeyScan.Unknown key) {
        return List.of(key.file(), key.name());
    }

    private static List<HostKeyScan.Unknown> unknown(List<HostKeyScan> scans) {
        return scans.stream()
                .filter(HostKeyScan.Unknown.class::isInstance)
                .map(HostKeyScan.Unknown.class::cast)
                .toList();
    }

    private static List<Failure> failures(Target target, List<HostKeyScan> scans) {
        return scans.stream()
                .filter(HostKeyScan.Failed.class::isInstance)
                .map(scan -> ((HostKeyScan.Failed) scan).why())
                .map(why -> new Failure(target.toString(), why.reason(), why.why(), NodeHealth.remedy(why.reason())))
                .toList();
    }

    /** Shows the keys, and returns those that were added. */
    private List<HostKeyScan.Unknown> offer(List<HostKeyScan.Unknown> keys) {
        if (keys.isEmpty()) {
            return keys;
        }
        Table table = new Table("HOST", "TYPE", "FINGERPRINT", "FILE");
        keys.forEach(key -> table.row(key.server(), key.key().type(), key.key().fingerprint(), key.file()));
        console.table(table);
        List<HostKeyScan.Unknown> named = keys.stream()
                .filter(key -> accepted.contains(key.key().fingerprint()))
                .toList();
        boolean all = named.size() < keys.size()
                && console.confirm("Compare the fingerprints with those on the hosts. Add these keys?");
        List<HostKeyScan.Unknown> added = all ? keys : named;
        added.forEach(key -> append(key.file(), key.line()));
        return added;
    }

    private static Key shown(HostKeyScan.Unknown key, boolean added) {
        return new Key(
                key.name(),
                key.key().type(),
                key.key().fingerprint(),
                key.file().toString(),
                key.isJumpHost(),
                added);
    }

    private static void append(Path knownHosts, String line) {
        if (Files.exists(knownHosts) && !Files.isRegularFile(knownHosts)) {
            throw CliException.fault(knownHosts + " is not a regular file. Name one as known-hosts in the inventory.");
        }
        try {
            Files.createDirectories(knownHosts.toAbsolutePath().resolveSibling(""));
            byte[] before = Files.exists(knownHosts) ? Files.readAllBytes(knownHosts) : new byte[0];
            String gap = before.length == 0 || before[before.length - 1] == '\n' ? "" : "\n";
            Files.writeString(
                    knownHosts, gap + line.strip() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            throw CliException.fault("%s cannot be written: %s".formatted(knownHosts, unwritable));
        }
    }
}
