/**
 * The catalogue of steps, read from their descriptions. The deployment rules and the element templates are built on
 * it.
 */
@NullMarked
package io.quiesce.run.catalogue;

import org.jspecify.annotations.NullMarked;
