package io.quiesce.simulation;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One disturbance at one moment of an exercise, and the person's moves before the repair. */
record SingleCase(Shape shape, String exerciseName, String moment, String disturbance, String node, List<String> moves)
        implements Case {

    static SingleCase undisturbed(Shape shape, String exercise) {
        return new SingleCase(shape, exercise, "", "", "", List.of());
    }

    SingleCase withMoves(List<String> others) {
        return new SingleCase(shape, exerciseName, moment, disturbance, node, others);
    }

    @Override
    public Exercise exercise(Model model) {
        return find(model.allExercises(), Exercise::name, exerciseName);
    }

    @Override
    public List<Blow> before(String now, String workedOn, Model model) {
        return now.equals(moment)
                ? List.of(new Blow(find(Case.disturbances(model), Disturbance::name, disturbance), node))
                : List.of();
    }

    @Override
    public Optional<String> move(int number, List<String> offered) {
        return moves.stream().skip(number).findFirst().filter(offered::contains);
    }

    private static <T> T find(List<T> all, Function<T, String> name, String wanted) {
        return all.stream()
                .filter(one -> name.apply(one).equals(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the case names '%s', expected one of %s"
                        .formatted(wanted, all.stream().map(name).toList())));
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.of(shape.toString(), exerciseName, moment, disturbance, node), moves.stream())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
    }
}
