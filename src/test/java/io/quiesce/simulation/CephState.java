package io.quiesce.simulation;

import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.ScriptedCeph;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is true of a simulated Ceph cluster. Each host has one OSD, and ce-1 to ce-3 have a monitor. Each PG has a copy
 * in each of three racks, and needs two. The hosts ce-1 and ce-4 share a rack, so they may be down together.
 */
final class CephState {

    static final String CLIENT = "ce-c1";
    static final String LEDGER = "ledger";

    record Daemon(String kind, String host) {
        @Override
        public String toString() {
            return kind + "." + host;
        }
    }

    static final List<Daemon> MONITORS = Stream.of("ce-1", "ce-2", "ce-3")
            .map(host -> new Daemon("mon", host))
            .toList();
    static final List<Daemon> OSDS =
            ScriptedCeph.SERVERS.stream().map(host -> new Daemon("osd", host)).toList();
    static final List<Daemon> DAEMONS =
            Stream.concat(MONITORS.stream(), OSDS.stream()).toList();

    private static final List<Set<String>> PGS =
            List.of(Set.of("ce-1", "ce-2", "ce-3"), Set.of("ce-4", "ce-2", "ce-3"));
    private static final int QUORUM = 2;
    private static final int MIN_SIZE = 2;
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    /** The hosts whose OSD has noout. */
    final Set<String> noout = new TreeSet<>();

    boolean hasGlobalNoout;
    boolean isCephFsDown;

    boolean isScrubOverdue;
    final Spell merge;
    final Spell clockSkew;
    final Spell slowOperations;

    private final Clock clock;
    private final Predicate<String> isUp;
    private final Set<Daemon> stopped = new HashSet<>();
    private final Map<Daemon, Instant> recoveredAt = new HashMap<>();

    CephState(Clock clock, Predicate<String> isUp) {
        this.clock = clock;
        this.isUp = isUp;
        this.merge = new Spell(clock);
        this.clockSkew = new Spell(clock);
        this.slowOperations = new Spell(clock);
    }

    static List<Daemon> on(Collection<String> hosts) {
        return DAEMONS.stream().filter(daemon -> hosts.contains(daemon.host())).toList();
    }

    void stop(Daemon daemon) {
        stopped.add(daemon);
    }

    void start(Daemon daemon) {
        if (stopped.remove(daemon)) {
            recoveredAt.put(daemon, clock.instant().plus(RECOVERY));
        }
    }

    /** All units are enabled, so a boot starts them. */
    void booted(String host) {
        on(List.of(host)).forEach(this::stop);
        on(List.of(host)).forEach(this::start);
    }

    boolean runs(Daemon daemon) {
        return isUp.test(daemon.host()) && !stopped.contains(daemon);
    }

    List<Daemon> down(Collection<Daemon> daemons) {
        return daemons.stream().filter(daemon -> !runs(daemon)).toList();
    }

    /** The OSDs that run, but still lack what was written while they were down. */
    List<Daemon> recovering() {
        return OSDS.stream()
                .filter(osd -> runs(osd) && clock.instant().isBefore(recoveredAt.getOrDefault(osd, Instant.MIN)))
                .toList();
    }

    boolean hasQuorum() {
        return hasQuorumWithout(List.of());
    }

    private boolean hasQuorumWithout(Collection<String> going) {
        return MONITORS.stream()
                        .filter(mon -> runs(mon) && !going.contains(mon.host()))
                        .count()
                >= QUORUM;
    }

    boolean servesWithout(Collection<String> going) {
        List<String> current = OSDS.stream()
                .filter(osd -> runs(osd) && !recovering().contains(osd) && !going.contains(osd.host()))
                .map(Daemon::host)
                .toList();
        return PGS.stream().allMatch(pg -> pg.stream().filter(current::contains).count() >= MIN_SIZE);
    }

    /** A drain can cause slow operations, and a daemon that has merely died is no drain. */
    boolean holdsSlowOperationsAgainst(Collection<String> going) {
        return slowOperations.lasts()
                && going.stream().noneMatch(host -> noout.contains(host) && !runs(new Daemon("osd", host)));
    }

    /** What speaks against the absence of these hosts. */
    List<Hazard> hazardsWithout(Collection<String> going) {
        List<Hazard> hazards = new ArrayList<>();
        if (on(going).isEmpty()) {
            return hazards;
        }
        if (!hasQuorumWithout(going)) {
            hazards.add(new Hazard("the monitors lose their quorum", "quorum", Excuse.NONE));
        }
        if (!servesWithout(going)) {
            hazards.add(new Hazard("a PG has too few copies", "PGs", Excuse.NONE));
        }
        if (!hazards.isEmpty()) {
            return hazards;
        }
        if (holdsSlowOperationsAgainst(going)) {
            hazards.add(new Hazard("operations are slow", "SLOW_OPS", Excuse.APPROVER));
        }
        down(DAEMONS).stream()
                .filter(daemon -> !going.contains(daemon.host()))
                .forEach(daemon ->
                        hazards.add(new Hazard("another daemon is down", daemon.toString(), Excuse.APPROVER)));
        return hazards;
    }
}
