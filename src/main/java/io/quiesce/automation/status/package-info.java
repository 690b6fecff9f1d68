/**
 * The state and the readiness of each cluster. It starts status runs and plan-only runs after each run, on request and
 * on the inventory's schedule, and stores their results. It knows no stack and changes no host.
 */
@NullMarked
package io.quiesce.automation.status;

import org.jspecify.annotations.NullMarked;
