package io.quiesce.steps.hosts;

import io.quiesce.power.PowerState;
import io.quiesce.power.SystemUuid;
import java.util.Optional;

/** The power state that a management controller reported, and the UUID of its machine if it reported one. */
record ControllerAnswer(PowerState power, Optional<SystemUuid> uuid) {}
