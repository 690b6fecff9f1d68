/**
 * Lists the steps of a deployed runbook in their true order, for the plan, and compares them with the shipped runbook.
 */
@NullMarked
package io.quiesce.runbooks.rules.drawn;

import org.jspecify.annotations.NullMarked;
