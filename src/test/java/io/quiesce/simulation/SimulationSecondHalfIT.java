package io.quiesce.simulation;

/** Lets Maven start a second JVM, which takes the cases that the first one has not claimed. */
class SimulationSecondHalfIT extends SimulationIT {}
