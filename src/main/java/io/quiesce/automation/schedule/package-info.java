/**
 * Starts the status runs and plan-only runs that the inventory schedules, and keeps the readiness that the latter find.
 * It starts nothing that could change a host.
 */
@NullMarked
package io.quiesce.automation.schedule;

import org.jspecify.annotations.NullMarked;
