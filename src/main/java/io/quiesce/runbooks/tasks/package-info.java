/** Claims, hands over and completes user tasks, for our pages and for Tasklist alike. */
@NullMarked
package io.quiesce.runbooks.tasks;

import org.jspecify.annotations.NullMarked;
