/** The values and small services that the steps of all stacks share. It knows no step. */
@NullMarked
package io.quiesce.steps.support;

import org.jspecify.annotations.NullMarked;
