package io.quiesce.simulation;

/**
 * One call of a step. A step that polls has several rounds.
 *
 * @param run the root run
 * @param node the node that the run is about; empty if it is about a whole cluster
 * @param identity the same for each visit of the same step with the same inputs
 */
record StepRound(String run, String node, String step, String identity) {

    static final StepRound NONE = new StepRound("", "", "", "");
}
