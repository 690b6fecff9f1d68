/**
 * The records that runs keep in the database, and read back in later steps and later runs. Their JSON is a stored
 * format.
 */
@NullMarked
package io.quiesce.stacks.openvstorage.steps.state;

import org.jspecify.annotations.NullMarked;
