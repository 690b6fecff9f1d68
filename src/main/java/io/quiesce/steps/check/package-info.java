/**
 * The checks that are defined in diagrams. Before the approval their results become findings of the plan; after it, the
 * run continues only when they pass.
 */
@NullMarked
package io.quiesce.steps.check;

import org.jspecify.annotations.NullMarked;
