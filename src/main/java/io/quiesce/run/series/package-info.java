/**
 * The stored state of a series: its turns, how far each has come, and what people have asked for. Pages and
 * notifications read it here; the steps in {@code steps.children} advance it.
 */
@NullMarked
package io.quiesce.run.series;

import org.jspecify.annotations.NullMarked;
