/** Searches the audit log, and lays out what was found for the page and the exports. It only reads. */
@NullMarked
package io.quiesce.web.auditlog;

import org.jspecify.annotations.NullMarked;
