package io.quiesce.lab.bmc;

import io.quiesce.lab.state.Faults;
import io.quiesce.lab.state.LabPowerState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A host that has the power state it is given, and writes down what was done to it. */
final class SimulatedManagedHost implements ManagedHost {

    final List<String> done = new ArrayList<>();
    LabPowerState power = LabPowerState.ON;
    private final Faults faults;

    SimulatedManagedHost(Path directory) {
        this.faults = new Faults(directory.resolve("faults.json"));
    }

    @Override
    public String name() {
        return "n1";
    }

    @Override
    public LabPowerState powerState() {
        return power;
    }

    @Override
    public Faults faults() {
        return faults;
    }

    @Override
    public void powerOn() {
        done.add("on");
    }

    @Override
    public void powerOff() {
        done.add("off");
    }

    @Override
    public void pressButton() {
        done.add("button");
    }
}
