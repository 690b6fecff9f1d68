/** What happens without a person: schedules, status runs, power failures, notifications and metrics. */
@NullMarked
package io.quiesce.automation;

import org.jspecify.annotations.NullMarked;
