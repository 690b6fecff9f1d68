/** The steps that check and repair services, and write the bug report. */
@NullMarked
package io.quiesce.stacks.openvstorage.steps.health;

import org.jspecify.annotations.NullMarked;
