/** Reads runs, their tasks and their ends from the engine's history. */
@NullMarked
package io.quiesce.web.history;

import org.jspecify.annotations.NullMarked;
