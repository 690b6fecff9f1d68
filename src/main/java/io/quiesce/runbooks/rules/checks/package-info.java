/** The deployment rules that look at one element or one file at a time. */
@NullMarked
package io.quiesce.runbooks.rules.checks;

import org.jspecify.annotations.NullMarked;
