package io.quiesce.lab.bmc;

import io.quiesce.lab.state.Faults;
import io.quiesce.lab.state.LabPowerState;

/** A host as its BMC sees it: the power and the power button. Thread-safe. */
public interface ManagedHost {

    String name();

    LabPowerState powerState();

    Faults faults();

    /** Switches the power on, so that the host boots. Does nothing if the power is on. */
    void powerOn();

    /** Cuts the power at once, without a shutdown. Does nothing if the power is off. */
    void powerOff();

    /** Presses the power button briefly. The operating system is asked to shut down, and may ignore that. */
    void pressButton();
}
