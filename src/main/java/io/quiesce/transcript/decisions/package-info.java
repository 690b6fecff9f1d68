/** What a person decided, as typed values, and the adapter for the rows of earlier releases. */
@NullMarked
package io.quiesce.transcript.decisions;

import org.jspecify.annotations.NullMarked;
