/** The steps that stop virtual machines, and start those again that ran. */
@NullMarked
package io.quiesce.stacks.openvstorage.steps.vms;

import org.jspecify.annotations.NullMarked;
