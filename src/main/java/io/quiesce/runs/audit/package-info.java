/** Searches the audit log, and lays out what was found for the page and the exports. It only reads. */
@NullMarked
package io.quiesce.runs.audit;

import org.jspecify.annotations.NullMarked;
