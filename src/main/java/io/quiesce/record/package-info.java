/** The evidence: the record of each run, the audit log, and the seals over both. */
@NullMarked
package io.quiesce.record;

import org.jspecify.annotations.NullMarked;
