package io.quiesce.run.lock;

import java.time.Clock;

/** The table of machines, in a database of its own. */
public final class MachinesInMemory {

    private MachinesInMemory() {}

    public static NodeMachines at(Clock clock) {
        return PlansInMemory.machines(PlansInMemory.database(), clock);
    }
}
