package io.quiesce.steps.planning;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How long a plan stays valid.
 *
 * @param freshFor the age at approval from which the pre-flight checks are repeated; zero means always
 */
@ConfigurationProperties("quiesce.plan")
record PlanSettings(@DefaultValue("15m") Duration freshFor) {

    public PlanSettings {
        if (freshFor.isNegative()) {
            throw new IllegalArgumentException(
                    "quiesce.plan.fresh-for is %s, expected zero or more".formatted(freshFor));
        }
    }
}
