package io.quiesce.steps.machines;

import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.SystemUuid;
import java.util.Optional;

/** The power state that a BMC reported, and the UUID of its machine if it reported one. */
record BmcReading(PowerState power, Optional<SystemUuid> uuid) {}
