/**
 * What a step sees of the engine: its interface, its run, its outcome, and the open changes that it leaves or
 * clears. The catalogue of the steps' descriptions is here too; the deployment rules and the element templates are
 * built on it.
 */
@NullMarked
package io.quiesce.run.step;

import org.jspecify.annotations.NullMarked;
