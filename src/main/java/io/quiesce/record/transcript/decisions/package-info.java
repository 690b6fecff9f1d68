/** What a person decided, as typed values, and the adapter for the rows of earlier releases. */
@NullMarked
package io.quiesce.record.transcript.decisions;

import org.jspecify.annotations.NullMarked;
