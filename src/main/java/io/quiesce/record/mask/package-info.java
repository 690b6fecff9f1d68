/** Removes secrets, names and addresses from texts that leave the site. Stacks add what only they know. */
@NullMarked
package io.quiesce.record.mask;

import org.jspecify.annotations.NullMarked;
