package io.quiesce.simulation;

/** Lets Maven give every other stack to a second JVM. */
class SimulationSecondHalfIT extends SimulationIT {

    @Override
    int share() {
        return 1;
    }
}
