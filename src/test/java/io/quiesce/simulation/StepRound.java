package io.quiesce.simulation;

import java.util.List;

/**
 * One call of a step. A step that polls has several rounds.
 *
 * @param run the root run
 * @param nodes the node or batch that the run is about; empty if it is about a whole cluster
 * @param identity the same for each visit of the same step with the same inputs
 */
record StepRound(String run, List<String> nodes, String step, String identity) {

    static final StepRound NONE = new StepRound("", List.of(), "", "");
}
