/** The engines that share one database: their names, their heartbeats, and the job locks of one that has died. */
@NullMarked
package io.quiesce.run.execution.engines;

import org.jspecify.annotations.NullMarked;
