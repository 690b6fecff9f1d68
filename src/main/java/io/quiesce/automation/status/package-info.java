/**
 * The state and the readiness of each cluster. It starts status runs and plan-only runs after each run, on request and
 * on the inventory's schedule, and stores their results. It also starts the runs of maintenance windows, which wait for
 * a person's approval. It knows no stack.
 */
@NullMarked
package io.quiesce.automation.status;

import org.jspecify.annotations.NullMarked;
