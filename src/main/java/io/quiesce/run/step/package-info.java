/** What a step sees of the engine: its interface, its context, its outcome and its description. */
@NullMarked
package io.quiesce.run.step;

import org.jspecify.annotations.NullMarked;
