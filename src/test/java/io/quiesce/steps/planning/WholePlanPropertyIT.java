package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.RowStatus;
import io.quiesce.steps.Drawing;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/**
 * Runs generated diagrams, and compares what reached the hosts with what the plan said. The comparison reads the plan
 * alone, as an approver does. {@code -Dplan.seeds=500} tries more diagrams.
 */
@InEngine
@Tag(Part.STORIES)
class WholePlanPropertyIT {

    private static final int START = -1;

    @Autowired
    ApplicationContext beans;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("plan.seeds", 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyCommandStoodInThePlanInThatOrderAndNoChangePrecedesTheApproval(long seed) {
        try (DrawnRuns run = new DrawnRuns(beans)) {
            Generator generator = new Generator(seed, run.nodes);
            Drawing runbook = generator.runbook();
            run.start(runbook, generator.phases.toArray(Drawing[]::new));

            run.awaitTask("Task_ApprovePlan");
            List<DrawnRow> plan = run.plan();
            assertThat(run.sent()).noneMatch(asked -> asked.command().kind().isChange());
            assertThat(plan)
                    .filteredOn(row -> row.status() == RowStatus.RAN)
                    .extracting(DrawnRow::what)
                    .hasSameElementsAs(run.sentLines());

            run.answer("Task_ApprovePlan", "approve");
            run.awaitEnd();
            assertThat(run.sentLines()).endsWith(DrawnRuns.PREFIX + "last");
            assertFollows(plan, run.sentLines());
        }
    }

    /** Tracks the rows at which a reader of the plan could be after each command. */
    private static void assertFollows(List<DrawnRow> plan, List<String> sent) {
        String shown = plan.stream().map(row -> row.description()).collect(Collectors.joining("\n"));
        Set<Integer> possible = Set.of(START);
        for (String line : sent) {
            Set<Integer> before = possible;
            possible = IntStream.range(0, plan.size())
                    .filter(next -> plan.get(next).what().equals(line))
                    .filter(next -> plan.get(next).status() != RowStatus.NOT_RUN)
                    .filter(next -> before.stream().anyMatch(last -> mayFollow(plan, last, next)))
                    .boxed()
                    .collect(Collectors.toSet());
            assertThat(possible)
                    .as("the place of '%s' of %s in the plan%n%s", line, sent, shown)
                    .isNotEmpty();
        }
    }

    /** A run may skip only rows that say so, and go back only between rows that repeat or are parallel. */
    private static boolean mayFollow(List<DrawnRow> plan, int last, int next) {
        if (next > last) {
            return plan.subList(last + 1, next).stream()
                    .allMatch(row -> row.status() == RowStatus.NOT_RUN
                            || !row.when().isEmpty()
                            || !row.details().parallel().isEmpty());
        }
        List<DrawnRow> between = plan.subList(next, last + 1);
        return between.stream().noneMatch(row -> row.details().repeat().isEmpty())
                || (next < last
                        && between.stream()
                                .noneMatch(row -> row.details().parallel().isEmpty()));
    }

    /** Draws blocks at random, and scripts the answers that steer the run through them. */
    private static final class Generator {

        private static final int KINDS_OF_STEP = 5;
        private static final int KINDS_OF_BLOCK = 6;

        private final Random random;
        private final ScriptedCommandRunner nodes;
        private final String id;
        private final List<Drawing> phases = new ArrayList<>();
        private int made;
        private boolean isApproved;

        Generator(long seed, ScriptedCommandRunner nodes) {
            // neighbouring seeds give nearly the same first numbers
            this.random = new Random(new Random(seed).nextLong());
            this.nodes = nodes;
            this.id = "generated-" + seed;
        }

        Drawing runbook() {
            Drawing runbook = new Drawing(id).lock();
            block(runbook, 1);
            step(runbook.survey());
            runbook.approval();
            isApproved = true;
            block(runbook, 2);
            block(runbook, 2);
            return runbook.change(DrawnRuns.PREFIX + "last");
        }

        private void block(Drawing drawing, int depth) {
            if (depth == 0) {
                step(drawing);
                return;
            }
            Consumer<Drawing> inner = same -> block(same, random.nextInt(depth) == 0 ? depth - 1 : 0);
            switch (random.nextInt(KINDS_OF_BLOCK)) {
                case 0 -> {
                    String condition = ask(drawing, random.nextInt(2));
                    drawing.branch(condition, inner.andThen(this::step), random.nextBoolean() ? inner : same -> {});
                }
                case 1 -> drawing.parallel("parallelGateway", inner, this::step);
                case 2 -> {
                    String name = "answer" + ++made;
                    drawing.loop(inner.andThen(same -> ask(same, name, 0)), condition(name), this::step);
                }
                case 3 -> drawing.times(2, inner);
                case 4 -> {
                    Drawing phase = new Drawing(id + "-phase-" + ++made);
                    inner.accept(phase);
                    phases.add(phase);
                    step(drawing.call(phase.id()));
                    drawing.call(phase.id());
                }
                default -> {
                    String failing = line("fail");
                    nodes.when(failing).exits(1, "", "scripted failure");
                    drawing.read(failing).orElse(inner);
                }
            }
        }

        /** A change before the approval is refused, and the run goes on. */
        private void step(Drawing drawing) {
            int kind = random.nextInt(KINDS_OF_STEP);
            if (kind == 0) {
                drawing.read(line("read"));
            } else if (kind == 1) {
                drawing.call("wait-until", "nodes", "p1", "ask", "first", "command", line("wait"));
            } else if (!isApproved) {
                drawing.change(line("early")).orElse(same -> {});
            } else if (kind == 2) {
                drawing.call("run-command", "nodes", "p1", "command", line("called"));
            } else if (kind == 3) {
                drawing.change(line("guarded"), "before", line("before"), "after", line("after"), "askOn", "p2");
            } else {
                drawing.change(line("change"));
            }
        }

        private String ask(Drawing drawing, int first) {
            String name = "answer" + ++made;
            ask(drawing, name, first);
            return condition(name);
        }

        /** The answers alternate, and begin with yes if {@code first} is even. */
        private void ask(Drawing drawing, String name, int first) {
            String line = line("ask");
            AtomicInteger asked = new AtomicInteger(first);
            nodes.when(line).by((target, command) -> answer(asked.getAndIncrement() % 2 == 0));
            drawing.read(line, "keepAs", name);
        }

        private static CommandResult answer(boolean yes) {
            return new Exited(0, Output.of(yes ? "yes" : "no"), Output.EMPTY);
        }

        private static String condition(String name) {
            return "${%s == 'yes'}".formatted(name);
        }

        private String line(String word) {
            return DrawnRuns.PREFIX + word + ++made;
        }
    }
}
