package io.quiesce.simulation;

import io.quiesce.story.scripted.ScriptedOpenVStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Undisturbed runs of the main runbooks in a row, with nothing put back between them. Its text reads like {@code
 * vcs+3/sequence/leave:vb-2/leave:vb-1/rejoin:vb-2/rejoin:vb-1}.
 */
record Sequence(Shape shape, List<Turn> turns) implements Case {

    static final String NAME = "sequence";

    /**
     * A run, or something that the owner of a guest does.
     *
     * @param object a node or a guest; empty for the whole cluster
     */
    record Turn(Verb verb, String object) {

        static Turn parse(String text) {
            String[] words = text.split(":", 2);
            return new Turn(Verb.named(words[0]), words.length == 2 ? words[1] : "");
        }

        @Override
        public String toString() {
            return verb.word + (object.isEmpty() ? "" : ":" + object);
        }
    }

    enum Verb {
        LEAVE("leave"),
        REJOIN("rejoin"),
        STOP("stop"),
        SHUTDOWN("shutdown"),
        RESTART("restart"),
        /** A restart that leaves a node out, if that is off. */
        RESTART_WITHOUT("restart-without"),
        OWNER_STOPS("owner-stops"),
        OPENSTACK_OWNS("openstack-owns");

        private final String word;

        Verb(String word) {
            this.word = word;
        }

        private static Verb named(String word) {
            return Stream.of(values())
                    .filter(verb -> verb.word.equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("the turn is '%s', expected one of %s"
                            .formatted(
                                    word,
                                    Stream.of(values()).map(verb -> verb.word).toList())));
        }

        Turn of(String object) {
            return new Turn(this, object);
        }
    }

    /** Draws a cluster and two of its nodes, and returns one sequence for each order of their return. */
    static List<Sequence> draw(Subject subject, int seed) {
        SplittableRandom dice = new SplittableRandom(seed);
        List<Shape> shapes = subject.shapes().stream()
                .filter(shape -> shape.size() >= 3 && !shape.has(Shape.Trait.HOOKS))
                .toList();
        Shape shape = shapes.get(dice.nextInt(shapes.size()));
        return switch (subject) {
            case VXVM, VCS -> ofVeritas(shape, twoOf(List.of(shape.nodes("vb-")), dice));
            case OVS -> ofOpenVStorage(shape, twoOf(ScriptedOpenVStorage.STORAGE_NODES, dice), dice);
            default -> List.of();
        };
    }

    private static List<String> twoOf(List<String> names, SplittableRandom dice) {
        List<String> rest = new ArrayList<>(names);
        return List.of(rest.remove(dice.nextInt(rest.size())), rest.remove(dice.nextInt(rest.size())));
    }

    private static List<Sequence> ofVeritas(Shape shape, List<String> out) {
        return Stream.of(0, 1)
                .map(first -> new Sequence(
                        shape,
                        List.of(
                                Verb.LEAVE.of(out.get(0)),
                                Verb.LEAVE.of(out.get(1)),
                                Verb.REJOIN.of(out.get(first)),
                                Verb.REJOIN.of(out.get(1 - first)))))
                .toList();
    }

    /** A whole shutdown may come first or in between. The last restart finds nothing to put back. */
    private static List<Sequence> ofOpenVStorage(Shape shape, List<String> out, SplittableRandom dice) {
        List<Turn> down = new ArrayList<>(out.stream().map(Verb.STOP::of).toList());
        if (dice.nextInt(3) > 0) {
            down.addAll(dice.nextInt(down.size() + 1), List.of(Verb.SHUTDOWN.of(""), Verb.RESTART.of("")));
        }
        List<Turn> owners = twoOf(List.of("db01", "web01"), dice).stream()
                .map(Verb.OWNER_STOPS::of)
                .toList();
        int turnOfOwner = dice.nextInt(1, down.size() + 2);
        return out.stream()
                .map(last -> {
                    List<Turn> turns = new ArrayList<>(down);
                    turns.addAll(List.of(
                            Verb.RESTART_WITHOUT.of(last), Verb.RESTART.of(""), owners.get(1), Verb.RESTART.of("")));
                    turns.add(turnOfOwner, owners.get(0));
                    return new Sequence(shape, turns);
                })
                .toList();
    }

    /** The person takes the {@link #turns} instead. */
    @Override
    public Exercise exercise(Model model) {
        return new Exercise(NAME, "", Map.of());
    }

    @Override
    public List<Blow> before(String moment, String node, Model model) {
        return List.of();
    }

    @Override
    public Optional<String> move(int number, List<String> offered) {
        return Optional.empty();
    }

    @Override
    public String toString() {
        return turns.stream().map(Turn::toString).collect(Collectors.joining("/", shape + "/" + NAME + "/", ""));
    }
}
