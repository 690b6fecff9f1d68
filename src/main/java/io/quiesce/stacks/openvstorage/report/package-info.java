/** The bug report: collects versions and logs, and masks secrets and names. */
@NullMarked
package io.quiesce.stacks.openvstorage.report;

import org.jspecify.annotations.NullMarked;
