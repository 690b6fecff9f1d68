/** A series as its page shows it: each node with its stages, the current child, and the expected end. */
@NullMarked
package io.quiesce.web.turns;

import org.jspecify.annotations.NullMarked;
