package io.quiesce.steps;

import io.quiesce.runbooks.rules.DrawnAct;
import java.util.function.UnaryOperator;

/** Lists the acts that a run's diagram defines itself, in addition to the plan of its stack. */
@FunctionalInterface
interface DrawnActs {

    /** @param given transforms each step of the diagram before it is listed */
    DrawnPlan of(String rootId, UnaryOperator<DrawnAct> given);
}
