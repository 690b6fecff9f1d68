package io.quiesce.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A cluster, several disturbances and moves, drawn from a seed. Each draw depends only on the seed and on what is drawn for, so a
 * replay does not depend on the order of parallel steps.
 */
record SeededCase(Subject subject, int seed) implements Case {

    /** The share of moments that are disturbed. */
    private static final double MIN_RATE = 0.06;

    private static final double MAX_RATE = 0.2;
    private static final int MAX_MOVES = 6;

    @Override
    public Shape shape() {
        Shape shape = pick(subject.shapes(), dice("shape"));
        return subject == Subject.VCS ? shape.withLayout(seed) : shape;
    }

    @Override
    public Exercise exercise(Model model) {
        return pick(model.allExercises(), dice("exercise"));
    }

    @Override
    public List<Blow> before(String moment, String node, Model model) {
        List<Disturbance> life = Case.disturbances(model).stream()
                .filter(each -> each.aim() == Disturbance.Aim.LIFE)
                .toList();
        SplittableRandom dice = dice("life at " + moment);
        List<Blow> blows = new ArrayList<>(disturbanceBefore(moment, node, model));
        if (!life.isEmpty() && dice.nextDouble() < MIN_RATE) {
            blows.add(new Blow(pick(life, dice), node));
        }
        return blows;
    }

    private List<Blow> disturbanceBefore(String moment, String node, Model model) {
        SplittableRandom dice = dice(moment);
        if (dice.nextDouble() > dice("rate").nextDouble(MIN_RATE, MAX_RATE)) {
            return List.of();
        }
        Disturbance disturbance = pick(
                Case.disturbances(model).stream()
                        .filter(each -> each.aim() != Disturbance.Aim.LIFE && each.aim() != Disturbance.Aim.BETWEEN)
                        .toList(),
                dice);
        if (disturbance.aim() == Disturbance.Aim.PATCH && !moment.matches("Task_PatchHosts-\\d+")) {
            return List.of();
        }
        if (disturbance.aim() == Disturbance.Aim.PLAN && !Moment.isFirstPlan(moment)) {
            return List.of();
        }
        String aimed = disturbance.aim() == Disturbance.Aim.PEER ? model.peer(node) : node;
        return List.of(new Blow(disturbance, dice.nextInt(4) == 0 ? pick(model.nodes(), dice) : aimed));
    }

    @Override
    public Optional<String> move(int number, List<String> offered) {
        SplittableRandom dice = dice("move " + number);
        return number < dice("moves").nextInt(MAX_MOVES + 1) && dice.nextInt(4) > 0
                ? Optional.of(pick(offered, dice))
                : Optional.empty();
    }

    private SplittableRandom dice(String purpose) {
        return new SplittableRandom(((long) seed << Integer.SIZE) ^ Integer.toUnsignedLong(purpose.hashCode()));
    }

    private static <T> T pick(List<T> all, SplittableRandom dice) {
        return all.get(dice.nextInt(all.size()));
    }

    @Override
    public String toString() {
        return subject + "/seed/" + seed;
    }
}
