package io.quiesce.stacks.vxvm.steps.state;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The timeouts of runs on VxVM clusters.
 *
 * @param doneWithin how long a request may need to take effect, such as halting a group, unmounting or moving the
 *     master role
 * @param settleFor how long a resynchronisation may need to appear after a leave; the nodes are then probed again
 */
@ConfigurationProperties("quiesce.vxvm")
public record VxvmSettings(
        @DefaultValue("10m") Duration doneWithin,
        @DefaultValue("10s") Duration settleFor) {

    public VxvmSettings {
        if (doneWithin.isNegative() || doneWithin.isZero() || settleFor.isNegative()) {
            throw new IllegalArgumentException(
                    "quiesce.vxvm.done-within is %s, expected more than zero; quiesce.vxvm.settle-for is %s, expected zero or more"
                            .formatted(doneWithin, settleFor));
        }
    }
}
