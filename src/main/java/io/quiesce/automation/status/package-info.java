/**
 * The state of each cluster: starts a stack's status runbook after each run and on request, and stores its results. It
 * knows no stack and changes no host.
 */
@NullMarked
package io.quiesce.automation.status;

import org.jspecify.annotations.NullMarked;
