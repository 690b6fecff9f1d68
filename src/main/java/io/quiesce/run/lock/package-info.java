/**
 * One run per cluster: which run may do maintenance on a cluster, and what exactly this run may do. The approval rules
 * and the holds of clusters are here too, and so is what each run has learnt.
 *
 * <p>Steps take the cluster, the nodes and the plan from here, never from process variables. A diagram or an
 * administrator can write those.
 *
 * <p>A run can end while one of its jobs is still running on a host that does not answer. Then the run keeps its lock
 * until an administrator has checked the cluster and released it.
 */
@NullMarked
package io.quiesce.run.lock;

import org.jspecify.annotations.NullMarked;
