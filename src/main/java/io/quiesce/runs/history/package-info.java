/** Reads runs, their tasks and their ends from the engine's history. */
@NullMarked
package io.quiesce.runs.history;

import org.jspecify.annotations.NullMarked;
