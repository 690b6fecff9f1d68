/**
 * The steps that stop and start the applications of the inventory. It also probes the open changes that all stacks
 * share, and keeps other changes away from a patch that still runs.
 */
@NullMarked
package io.quiesce.steps.applications;

import org.jspecify.annotations.NullMarked;
