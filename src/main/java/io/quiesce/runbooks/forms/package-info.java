/**
 * Reads the deployed form of a task into plain data.
 *
 * <p>Tasklist draws a form in the browser. Code that shows a question elsewhere needs the same texts, tables and
 * fields, filled with the same values. This package knows Jackson and the engine's FEEL.
 */
@NullMarked
package io.quiesce.runbooks.forms;

import org.jspecify.annotations.NullMarked;
