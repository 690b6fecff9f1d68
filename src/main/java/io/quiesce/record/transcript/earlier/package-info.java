/** Copies what earlier releases have recorded into the audit log. */
@NullMarked
package io.quiesce.record.transcript.earlier;

import org.jspecify.annotations.NullMarked;
