package io.quiesce.simulation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what disturbs an exercise, and what the person does about it. Its text replays it. */
interface Case {

    /** A disturbance of a node. */
    record Blow(Disturbance disturbance, String node) {}

    Shape shape();

    default Subject subject() {
        return shape().subject();
    }

    Exercise exercise(Model model);

    /** @param node the node that is worked on */
    List<Blow> before(String moment, String node, Model model);

    /**
     * The person's move at a question, or after a run.
     *
     * @param number how many moves were made before
     * @return empty to repair the faults, and then follow the product's advice
     */
    Optional<String> move(int number, List<String> offered);

    /** Reads the text of a case. */
    static Case parse(String text) {
        String[] parts = text.split("/");
        if (parts.length == 3 && parts[1].equals("seed") && parts[2].matches("\\d{1,9}")) {
            return new SeededCase(Subject.named(parts[0]), Integer.parseInt(parts[2]));
        }
        if (parts.length > 2 && parts[1].equals(Sequence.NAME)) {
            return new Sequence(
                    Shape.parse(parts[0]),
                    Stream.of(parts).skip(2).map(Sequence.Turn::parse).toList());
        }
        if (parts.length == 2) {
            return SingleCase.undisturbed(Shape.parse(parts[0]), parts[1]);
        }
        if (parts.length < 5) {
            throw new IllegalArgumentException(
                    "the case is '%s', expected STACK/seed/NUMBER or STACK/EXERCISE/MOMENT/DISTURBANCE/NODE/MOVE..."
                            .formatted(text));
        }
        List<String> moves = List.of(parts).subList(5, parts.length);
        return new SingleCase(Shape.parse(parts[0]), parts[1], parts[2], parts[3], parts[4], moves);
    }

    static List<Disturbance> disturbances(Model model) {
        return Stream.concat(Disturbance.ALL.stream(), model.disturbances().stream())
                .toList();
    }
}
