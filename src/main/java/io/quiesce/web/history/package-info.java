/**
 * Reads runs, their tasks and their ends from the engine's history, and filters and searches the list of runs.
 */
@NullMarked
package io.quiesce.web.history;

import org.jspecify.annotations.NullMarked;
