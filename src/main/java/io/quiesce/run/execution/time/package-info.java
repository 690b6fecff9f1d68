/** Makes the engine store times in UTC, and read cron expressions in the configured zone. */
@NullMarked
package io.quiesce.run.execution.time;

import org.jspecify.annotations.NullMarked;
