/** The deployment rules that follow every path of a runbook, such as "no change before the approval". */
@NullMarked
package io.quiesce.runbooks.rules.paths;

import org.jspecify.annotations.NullMarked;
