package io.quiesce.simulation;

import static io.quiesce.story.scripted.ScriptedVcs.CVM;
import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static io.quiesce.story.scripted.ScriptedVcs.MOUNT;

import io.quiesce.simulation.HoldersModel.Backup;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.story.scripted.ScriptedGroup;
import io.quiesce.story.scripted.ScriptedVcs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Adds the service groups of a shape, and the holders of their mounts, to {@link ScriptedVcs}. Children come first. */
final class GroupLayout {

    private static final List<String> NAMES = List.of("webshop", "billing", "mailer");

    /** The longest opens the question of a long wait. */
    private static final List<Duration> TIMES =
            Stream.of(0, 0, 0, 0, 8, 40, 240, 2400).map(Duration::ofSeconds).toList();

    private final ScriptedVcs hosts;
    private final HoldersModel holders;
    private final SplittableRandom dice;

    /** Draws the agents of mounts and the limits, so that these change nothing else about a layout. */
    private final SplittableRandom variants;

    private final List<String> linkable = new ArrayList<>(List.of(MOUNT, DATABASE));
    private final Set<String> linked = new HashSet<>(linkable);

    private GroupLayout(ScriptedVcs hosts, HoldersModel holders, int number) {
        this.holders = holders;
        this.hosts = hosts;
        this.dice = new SplittableRandom(number);
        this.variants = new SplittableRandom(~number);
    }

    static void configure(ScriptedVcs hosts, HoldersModel holders, Shape shape) {
        if (shape.has(Shape.Trait.DATABASE_GROUP)) {
            addDatabaseGroup(hosts, holders);
        }
        if (shape.has(Shape.Trait.CLUSTERWARE)) {
            hosts.group(CVM)
                    .mount("/vote")
                    .program("cssd", "CSSD", "ocssd.bin", "grid", "/vote/disk")
                    .takesDown("cssd", "oradb_res");
        }
        if (shape.layout() != Shape.NOT_DRAWN) {
            new GroupLayout(hosts, holders, shape.layout()).draw();
        }
        if (shape.has(Shape.Trait.SLOW_START)) {
            hosts.group(DATABASE).startTakes("vb-1", Duration.ofMinutes(8));
        }
        if (shape.has(Shape.Trait.LINKED_GROUPS)) {
            hosts.failoverGroup("spool").mount("/spool").onlineOn("vb-2");
            hosts.failoverGroup("printer")
                    .program("lpd", "/spool/queue")
                    .requires("spool", Dependency.ONLINE_LOCAL_FIRM)
                    .onlineOn("vb-2");
            hosts.failoverGroup("portal")
                    .program("httpd")
                    .requires(DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                    .onlineOn("vb-1");
        }
    }

    private static void addDatabaseGroup(ScriptedVcs hosts, HoldersModel holders) {
        hosts.failoverGroup("sales")
                .mount("/sales")
                .program("sales_db", "Oracle", "ora_dbw0_sales", "oracle", "/sales/system.dbf")
                .resource("sales_nic", "NIC")
                .resource("sales_ip", "IP")
                .link("sales_ip", "sales_nic")
                .link("sales_ip", "sales_db")
                .stopTakes(Duration.ofSeconds(8))
                .onlineOn("vb-2");
        holders.addCollector("/sales");
        holders.addBackup(Backup.BRIEF, "vb-2", "/sales");
    }

    private void draw() {
        drawTimesAndPriorities(hosts.group(DATABASE), hosts.nodes());
        NAMES.subList(0, 1 + dice.nextInt(NAMES.size())).forEach(this::drawGroup);
        holders.mountPoints().forEach(this::drawHolders);
        if (variants.nextInt(3) == 0) {
            drawLimits();
        }
    }

    /** Each failover group needs a slot. A system has one for each group that runs there, and up to two more. */
    private void drawLimits() {
        List<String> needy = hosts.groups().stream()
                .filter(name -> !hosts.group(name).isParallel())
                .toList();
        for (String node : hosts.nodes()) {
            long used = hosts.groupsOn(node).stream().filter(needy::contains).count();
            hosts.limit("Slots", (int) used + variants.nextInt(3), node);
        }
        needy.forEach(name -> hosts.group(name).prerequisite("Slots", 1));
    }

    private void drawGroup(String name) {
        ScriptedGroup group = dice.nextInt(5) == 0 ? hosts.parallelGroup(name) : hosts.failoverGroup(name);
        List<String> systems = shuffled(hosts.nodes())
                .subList(dice.nextInt(6) == 0 ? 1 : 0, hosts.nodes().size());
        drawTimesAndPriorities(group.systems(systems.toArray(String[]::new)), systems);
        drawResources(name, group);
        drawLink(name, group);
        if (dice.nextInt(8) == 0) {
            group.disabledOn("vb-1");
        }
        // the group stays offline where VCS refuses it, as it does a second copy of a failover group
        boolean prefersLeaver = dice.nextBoolean();
        systems.stream()
                .sorted(Comparator.comparing(system -> prefersLeaver && !system.equals("vb-2")))
                .forEach(system -> hosts.onlineByHand(name, system));
        drawOddResource(name, group);
    }

    /** The agent Sybase does not name its program, so nothing tells that from a foreign holder. */
    private void drawResources(String name, ScriptedGroup group) {
        String program = name + "d";
        if (dice.nextInt(5) < 2) {
            group.program(program);
            return;
        }
        drawMount("/" + name, group);
        linked.add(name);
        String file = "/" + name + "/state";
        switch (dice.nextInt(5)) {
            case 0 -> {}
            case 1 -> group.program(program, "Sybase", "dataserver", "sybase", file);
            case 2 -> group.share(name + "_share", "/" + name);
            case 3 -> group.program(program, file).resource(name + "_ip", "IP").link(name + "_ip", program);
            default -> group.program(program, file);
        }
    }

    private void drawMount(String point, ScriptedGroup group) {
        int kind = variants.nextInt(4);
        if (kind == 0) {
            group.bindMount(point, "/data" + point);
        } else if (kind == 1 && !group.isParallel()) {
            group.localMount(point);
        } else {
            group.mount(point);
        }
    }

    /** A resource that does not start with its group. It is disabled, or has no AutoStart and may have been started by hand. */
    private void drawOddResource(String name, ScriptedGroup group) {
        String odd = name + "_feed";
        List<String> nodes = hosts.nodesOf(name);
        switch (dice.nextInt(8)) {
            case 0, 1 -> group.program(odd).disabled(odd);
            case 2 -> group.program(odd).withoutAutoStart(odd);
            case 3 -> {
                group.program(odd).withoutAutoStart(odd);
                nodes.forEach(node -> hosts.startResourceByHand(odd, node));
            }
            default -> {}
        }
    }

    private void drawHolders(String point) {
        if (!holders.hasCollector() && dice.nextInt(3) == 0) {
            holders.addCollector(point);
        }
        for (String node : hosts.nodes()) {
            if (hosts.mountsOn(node).contains(point) && dice.nextBoolean()) {
                holders.addBackup(dice.nextInt(3) == 0 ? Backup.LONG : Backup.BRIEF, node, point);
            }
        }
    }

    private void drawTimesAndPriorities(ScriptedGroup group, List<String> systems) {
        List<String> preferred = shuffled(systems);
        systems.forEach(
                system -> group.priority(system, preferred.indexOf(system)).startTakes(system, pick(TIMES)));
        group.stopTakes(pick(TIMES));
    }

    private void drawLink(String name, ScriptedGroup parent) {
        String child = pick(linkable);
        linkable.add(name);
        if (dice.nextInt(5) == 0) {
            return;
        }
        Dependency link = pick(Stream.of(Dependency.values())
                .filter(each -> isSupported(each, parent, child))
                .toList());
        if (!child.equals(MOUNT) || !parent.bindsData()) {
            parent.requires(child, link);
        }
        linked.addAll(List.of(name, child));
        if (link == Dependency.ONLINE_LOCAL_HARD) {
            linkable.removeAll(List.of(name, child));
        }
    }

    /** After the tables "Service group dependency configurations" of the Administrator's Guide. A hard link stands alone. */
    private boolean isSupported(Dependency link, ScriptedGroup parent, String child) {
        boolean isChildParallel = hosts.group(child).isParallel();
        return switch (link) {
            case ONLINE_LOCAL_SOFT, ONLINE_LOCAL_FIRM -> !parent.isParallel() || isChildParallel;
            case ONLINE_LOCAL_HARD ->
                !parent.isParallel()
                        && !isChildParallel
                        && !linked.contains(child)
                        && parent.mountPoints().isEmpty();
            case ONLINE_GLOBAL_SOFT, ONLINE_GLOBAL_FIRM, ONLINE_REMOTE_SOFT, ONLINE_REMOTE_FIRM ->
                !parent.isParallel() || !isChildParallel;
            case OFFLINE_LOCAL -> !child.equals(MOUNT);
        };
    }

    private <T> T pick(List<T> all) {
        return all.get(dice.nextInt(all.size()));
    }

    private List<String> shuffled(List<String> all) {
        List<String> result = new ArrayList<>();
        all.forEach(each -> result.add(dice.nextInt(result.size() + 1), each));
        return result;
    }
}
