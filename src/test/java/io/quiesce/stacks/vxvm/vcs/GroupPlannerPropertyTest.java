package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.VendorRules.Group;
import io.quiesce.stacks.vxvm.vcs.VendorRules.Link;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plans the leave of node {@code a} in seeded layouts, and lets {@link VendorRules} judge every command. */
class GroupPlannerPropertyTest {

    private static final int SEEDS = Integer.getInteger("groups.seeds", 2000);
    private static final String HOST = "a";
    private static final List<String> SYSTEMS = List.of(HOST, "b", "c", "d");
    private static final List<String> MEMBERS = SYSTEMS.subList(1, 4);
    private static final List<String> RELATIONSHIPS = List.of(
            "online local soft",
            "online local firm",
            "online local hard",
            "online global soft",
            "online global firm",
            "online remote soft",
            "online remote firm",
            "offline local");

    @Test
    void theLeaveAndTheWayBackSendExactlyWhatThePlanShows() {
        Set<GroupRequest.Kind> seen = EnumSet.noneOf(GroupRequest.Kind.class);
        trials().forEach(trial -> {
            trial.leave(Integer.MAX_VALUE);
            trial.assertGroupsAreWherePlanned();
            trial.bringBack();

            assertThat(trial.sent)
                    .as("%s", trial)
                    .isEqualTo(trial.shown.stream()
                            .filter(request -> !isOnlyChecked(request))
                            .map(GroupRequest::planned)
                            .toList());
            trial.shown.forEach(request -> seen.add(request.kind()));
        });
        assertThat(seen).containsExactly(GroupRequest.Kind.values());
    }

    @Test
    void theWayBackRestoresALeaveThatWasAbandonedAtAnyPoint() {
        trials().forEach(trial -> {
            trial.leave(trial.random.nextInt(3 * trial.moves.size() + 1));
            trial.bringBack();
        });
    }

    /** The planner never uses a system from which it has had to remove a group that excludes this one. */
    @Test
    void aGroupStaysOfflineOnlyIfNoSystemTakesItAndOtherwiseGetsItsFirstChoice() {
        trials().filter(trial -> trial.switches).forEach(trial -> {
            trial.leave(Integer.MAX_VALUE);
            for (GroupMove move : trial.moves) {
                Group group = trial.cluster.groups.get(move.group());
                if (move.leavesNode() && !group.parallel() && (move.to().isEmpty() || trial.isFreeToChoose(group))) {
                    assertThat(move.to()).as("%s in %s", move, trial).isEqualTo(trial.firstChoice(group));
                }
            }
        });
    }

    /** A group that stays runs already. So does a parent elsewhere whose children all stay. */
    private static boolean isOnlyChecked(GroupRequest request) {
        GroupMove move = request.move();
        return request.kind() == GroupRequest.Kind.KEEP
                || (request.kind() == GroupRequest.Kind.START_AT_ORIGIN
                        && !move.leavesNode()
                        && !move.to().isEmpty()
                        && request.awaited().isEmpty());
    }

    private static Stream<Trial> trials() {
        return IntStream.range(0, SEEDS).mapToObj(Trial::new);
    }

    private static final class Trial {
        final int seed;
        final SplittableRandom random;
        final VendorRules cluster = new VendorRules();
        final Map<String, Set<String>> before;
        final Map<String, List<GroupLink>> links;
        final boolean switches;
        final List<GroupMove> moves;
        final List<GroupRequest> shown = new ArrayList<>();
        final List<GroupCommand> sent = new ArrayList<>();
        final List<GroupMove> begun = new ArrayList<>();

        Trial(int seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
            shuffled(List.of("g1", "g2", "g3", "g4", "g5", "g6", "g7")).stream()
                    .limit(random.nextInt(2, 8))
                    .forEach(this::drawGroup);
            MEMBERS.stream().filter(any -> random.nextInt(8) == 0).forEach(cluster.frozen::add);
            this.before = placement();
            this.links = GroupDependencies.read(dependencies());
            this.switches = random.nextInt(6) > 0;
            this.moves = GroupPlanner.plan(vcs(), HOST, MEMBERS, switches, Set.of());
        }

        private List<String> shuffled(List<String> names) {
            List<String> copy = new ArrayList<>(names);
            Collections.shuffle(copy, new Random(random.nextLong()));
            return copy;
        }

        private void drawGroup(String name) {
            boolean mounts = random.nextBoolean();
            Group group = new Group(
                    name,
                    random.nextInt(4) == 0,
                    List.of(name + "_web", name + "_db").subList(0, random.nextInt(mounts ? 0 : 1, 3)),
                    mounts ? "/" + name : "",
                    shuffled(SYSTEMS).subList(0, random.nextInt(2, 5)),
                    new TreeSet<>(),
                    new TreeSet<>(),
                    new TreeSet<>(),
                    new TreeMap<>());
            MEMBERS.stream().filter(any -> random.nextInt(10) == 0).forEach(group.disabled()::add);
            MEMBERS.stream().filter(any -> random.nextInt(10) == 0).forEach(group.faulted()::add);
            for (Group child : cluster.groups.values()) {
                Link link = new Link(group, child, RELATIONSHIPS.get(random.nextInt(RELATIONSHIPS.size())));
                boolean isSupported = !group.parallel() || link.is("offline") || child.parallel() == link.is("local");
                if (isSupported && random.nextInt(3) == 0) {
                    cluster.links.add(link);
                }
            }
            cluster.groups.put(name, group);
            for (String system : SYSTEMS) {
                if (random.nextInt(4) > 0
                        && cluster.againstOnline(group, system).isEmpty()) {
                    group.online().add(system);
                }
            }
        }

        void leave(int maxCommands) {
            send(new GroupSequence(moves, HOST).leaving(false), maxCommands);
            send(new GroupSequence(moves, HOST).leaving(true), maxCommands);
        }

        /** In half of the trials, most groups that have arrived may stay where they run. */
        void bringBack() {
            boolean keepsGroups = random.nextBoolean();
            cluster.frozen.clear();
            Vcs now = vcs();
            List<GroupMove> back = GroupReturns.keep(
                    GroupReturns.refresh(moves.stream().filter(begun::contains).toList(), now, HOST),
                    now,
                    HOST,
                    move -> keepsGroups
                            && random.nextInt(5) > 0
                            && move.runsOn(now.group(move.group()).orElseThrow(), move.to()));
            send(new GroupSequence(back, HOST).returning(true), Integer.MAX_VALUE);
            send(new GroupSequence(back, HOST).returning(false), Integer.MAX_VALUE);

            assertThat(placement())
                    .as("%s", this)
                    .isEqualTo(placementAfter(
                            back.stream().filter(GroupMove::stays).toList()));
            assertThat(cluster.groups.values())
                    .as("%s", this)
                    .flatMap(group -> group.stopped().values())
                    .allMatch(Set::isEmpty);
        }

        /** Like a step, it begins at the first request after each command. */
        private void send(List<GroupRequest> requests, int maxCommands) {
            shown.addAll(requests);
            while (sent.size() < maxCommands) {
                Vcs now = vcs();
                Optional<GroupRequest> next = requests.stream()
                        .filter(request -> !request.isDone(now, begun))
                        .findFirst();
                if (next.isEmpty()) {
                    return;
                }
                if (next.get().takesAway()) {
                    begun.add(next.get().move());
                }
                ServiceGroup group = now.group(next.get().move().group()).orElseThrow();
                GroupCommand command = next.get().commandFor(group);
                sent.add(command);
                assertThat(next.get().obstacle(now, group)).as("%s", this).isEmpty();
                assertThat(cluster.run(command.line())).as("%s", this).isEmpty();
                assertThat(sent).as("%s", this).hasSizeLessThanOrEqualTo(2 * shown.size());
            }
        }

        void assertGroupsAreWherePlanned() {
            assertThat(placement())
                    .as("%s", this)
                    .isEqualTo(placementAfter(moves))
                    .allSatisfy((group, systems) -> assertThat(systems).doesNotContain(HOST));
        }

        private Map<String, Set<String>> placementAfter(List<GroupMove> done) {
            Map<String, Set<String>> expected = new TreeMap<>();
            before.forEach((group, systems) -> expected.put(group, new TreeSet<>(systems)));
            done.forEach(move -> expected.get(move.group()).remove(move.origin(HOST)));
            done.stream()
                    .filter(move -> !move.to().isEmpty())
                    .forEach(move -> expected.get(move.group()).add(move.to()));
            return expected;
        }

        /** Whether no other group is affected by where this one goes, and its children have stayed. */
        boolean isFreeToChoose(Group group) {
            return cluster.above(group).isEmpty()
                    && cluster.below(group).stream()
                            .allMatch(link -> link.is("online")
                                    && (link.is("local")
                                            || link.child()
                                                    .online()
                                                    .equals(before.get(
                                                            link.child().name()))));
        }

        String firstChoice(Group group) {
            Set<String> online = Set.copyOf(group.online());
            group.online().clear();
            String first = group.systems().stream()
                    .filter(system -> !system.equals(HOST)
                            && cluster.againstOnline(group, system).isEmpty())
                    .filter(system -> rivals(group)
                            .noneMatch(rival -> before.get(rival.name()).contains(system)))
                    .findFirst()
                    .orElse("");
            group.online().addAll(online);
            return first;
        }

        private Stream<Group> rivals(Group group) {
            return Stream.concat(
                    cluster.below(group).stream()
                            .filter(link -> link.is("offline") || link.is("remote"))
                            .map(Link::child),
                    cluster.above(group).stream()
                            .filter(link -> link.is("offline"))
                            .map(Link::parent));
        }

        private Map<String, Set<String>> placement() {
            Map<String, Set<String>> all = new TreeMap<>();
            cluster.groups.forEach((name, group) -> all.put(name, new TreeSet<>(group.online())));
            return all;
        }

        private List<String> dependencies() {
            return Stream.concat(
                            Stream.of("#Parent Child Relationship"),
                            cluster.links.stream()
                                    .map(link -> String.join(
                                            " ",
                                            link.parent().name(),
                                            link.child().name(),
                                            link.relationship())))
                    .toList();
        }

        private Vcs vcs() {
            List<ServiceGroup> groups = cluster.groups.values().stream()
                    .map(group -> new ServiceGroup(
                            group.name(),
                            group.parallel(),
                            false,
                            group.systems(),
                            group.systems().stream()
                                    .collect(Collectors.toMap(system -> system, system -> flags(group, system))),
                            resources(group),
                            links.getOrDefault(group.name(), List.of()),
                            group.disabled(),
                            Set.of()))
                    .toList();
            return new Vcs(
                    SYSTEMS.stream().collect(Collectors.toMap(system -> system, any -> "RUNNING")),
                    cluster.frozen,
                    groups,
                    List.of(),
                    "",
                    List.of(),
                    SystemLimits.NONE);
        }

        private static Set<String> flags(Group group, String system) {
            if (group.faulted().contains(system)) {
                return Set.of("OFFLINE", "FAULTED");
            }
            if (!group.stoppedOn(system).isEmpty()) {
                return Set.of("PARTIAL");
            }
            return Set.of(group.online().contains(system) ? "ONLINE" : "OFFLINE");
        }

        private static Resources resources(Group group) {
            List<Resource> all = new ArrayList<>();
            if (!group.point().isEmpty()) {
                all.add(resource(group, group.name() + "_mnt", "CFSMount", all));
            }
            group.programs().reversed().forEach(name -> all.add(resource(group, name, "Application", all)));
            return new Resources(all);
        }

        private static Resource resource(Group group, String name, String type, List<Resource> below) {
            Map<String, Resource.State> states = new TreeMap<>();
            group.online().stream()
                    .filter(system -> group.runs(name, system))
                    .forEach(system -> states.put(system, Resource.State.ONLINE));
            return new Resource(
                    name,
                    type,
                    true,
                    true,
                    below.stream().map(Resource::name).collect(Collectors.toSet()),
                    type.equals("CFSMount") ? Set.of(group.point()) : Set.of(),
                    states,
                    Set.of(),
                    Set.of(),
                    type.equals("CFSMount") ? SharedStorage.MOUNT : SharedStorage.NONE);
        }

        @Override
        public String toString() {
            return "seed %d: %s, %s, %s, sent %s"
                    .formatted(
                            seed,
                            before,
                            dependencies(),
                            moves,
                            sent.stream().map(GroupCommand::line).toList());
        }
    }
}
