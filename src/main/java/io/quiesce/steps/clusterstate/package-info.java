/** The checks that the status runbook of any stack can use: which hosts answer, and which applications run. */
@NullMarked
package io.quiesce.steps.clusterstate;

import org.jspecify.annotations.NullMarked;
