/** What a person decided, as typed values. */
@NullMarked
package io.quiesce.record.transcript.decisions;

import org.jspecify.annotations.NullMarked;
