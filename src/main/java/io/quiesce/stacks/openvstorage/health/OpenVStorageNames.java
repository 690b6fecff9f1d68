package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.record.mask.NamePatterns.BEGINNING;
import static io.quiesce.record.mask.NamePatterns.END;
import static io.quiesce.record.mask.NamePatterns.found;
import static io.quiesce.record.mask.NamePatterns.oneOf;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.VPool;
import io.quiesce.record.mask.Mask;
import io.quiesce.record.mask.MaskedNames;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells a {@link Mask} where Open vStorage prints names and ids. */
public final class OpenVStorageNames {

    private static final Set<String> PROGRAMS = Set.of("alba", "arakoon", "asd", "openvstorage", "ovs", "volumedriver");

    /** See {@link StackNames#words}. */
    public static final Set<String> WORDS = Stream.concat(
                    PROGRAMS.stream(), Stream.of("""
            abm activating addresses alarms albaproxy asked asleep autostart backingstore begin blocked cdrom celery
            clock consumer crashed dead destroyed dev device dir disable disc disks domain done dtl enable end etcd
            exited failed false follows halted id idle in inactive ip is lines listing loaded look masked mds mirror mnt
            mountpoint no not nsm null of off ok or ovsdb owner partitions paused persistent poll present queues ram
            readonly refused remove running scheduled shareable shut shutdown size source stable steady stopped such
            synced systemd tasks true type unknown up upstart uptime uuid versions vm voldrv volumerouter vpool vswitchd
            waiting webapp yes
            """.strip().split("\\s+")))
            .collect(Collectors.toUnmodifiableSet());

    /** The id that Open vStorage gives a node. */
    private static final String MACHINE_ID = "(?-i:(?=[A-Za-z]*\\d)(?=[a-z0-9]*[A-Z]))[A-Za-z0-9]{16}(?![A-Za-z0-9])";

    private static final Pattern ID =
            Pattern.compile("(?m)(?:^(?=.{16}$)|@id 0\\n\\||\\bovs_|\\|\\[)((?=[a-z0-9]*[A-Z])[A-Za-z0-9]{16})\\b");
    private static final Pattern BROKER = Pattern.compile("\\b(?:rabbit|celery)@([\\w-]{1,63})");
    private static final Pattern GUEST = Pattern.compile("(?:@domain \\d+\\n\\||\"machine\": ?\")([^\"\\n]{1,255})");
    private static final Pattern VPOOL = Pattern.compile("ovs-(?:volumedriver|dtl)_([\\w-]{1,63})");
    private static final String CLUSTER = "cluster";

    private OpenVStorageNames() {}

    /** See {@link StackNames#addFromOutput}. */
    public static void addFromOutput(String output, MaskedNames names) {
        found(ID, output).forEach(id -> names.addId(id, "Machine%09d"));
        found(BROKER, output).forEach(names::addHost);
        found(GUEST, output).forEach(guest -> names.add("vm", guest));
        found(VPOOL, output).forEach(vpool -> addVPool(vpool, names));
    }

    /** The id of a storagedriver is the name of its vPool, followed at once by the id of its node. */
    private static void addVPool(String vpool, MaskedNames names) {
        if (!names.isWord(vpool)) {
            names.add("vpool", vpool);
            names.addContext(Pattern.quote(vpool) + "(?=[A-Za-z0-9]{16}" + END + ")");
        }
    }

    /** The mask of a bug report; nodes are numbered in the order of the inventory. */
    public static Mask reportMask(Cluster cluster, Map<Target, NodeFacts> facts, KnownNames known) {
        MaskedNames names = new MaskedNames(MaskedNames.Audience.PEOPLE, PROGRAMS);
        names.addWhole(cluster.name(), CLUSTER);
        int number = 0;
        for (Node node : cluster.nodes()) {
            number++;
            addNode(node, number, facts.get(new Target(cluster.name(), node.name())), names);
            names.addAlways(cluster.name() + "/" + node.name(), CLUSTER + "/node-" + number);
            names.addHost(known.hosts().getOrDefault(node.name(), ""), "node-" + number);
        }
        names.addIfDistinctive(cluster.name(), CLUSTER);
        addVPoolsOfReport(cluster.vpools().stream().map(VPool::name).toList(), names);
        new TreeSet<>(known.machines()).forEach(guest -> names.add("vm", guest));
        known.people().forEach(names::addPerson);
        return new Mask(names);
    }

    private static void addNode(Node node, int number, @Nullable NodeFacts answer, MaskedNames names) {
        String alias = "node-" + number;
        names.addWhole(node.name(), alias);
        names.addHost(node.name(), alias);
        names.addHost(node.address(), alias);
        if (answer != null) {
            names.addHost(answer.hostname(), alias);
            answer.machineId().ifPresent(id -> names.addId(id, "machine-" + number));
            answer.osId().ifPresent(id -> names.addId(id, "system-" + number));
        }
    }

    private static void addVPoolsOfReport(List<String> vpools, MaskedNames names) {
        vpools.forEach(vpool -> names.addWhole(vpool, names.add("vpool", vpool)));
        String vpool = oneOf(vpools);
        names.addContext("(?<=volumedriver_|dtl_|/mnt/|vPool )" + vpool + END);
        names.addContext(BEGINNING + vpool + "(?=" + names.anyId() + "|" + MACHINE_ID + "|/" + Mask.UUID + ")");
        // the id of a node that did not answer, in a storagedriver's id or a queue's name
        names.addForm("(?<=" + BEGINNING + "(?:ovs_|" + vpool + "))" + MACHINE_ID, "silent-machine-%d");
    }
}
