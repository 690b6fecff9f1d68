/** The migrations that bring the records of older formats into today's tables. */
@NullMarked
package io.quiesce.record.transcript.earlier;

import org.jspecify.annotations.NullMarked;
