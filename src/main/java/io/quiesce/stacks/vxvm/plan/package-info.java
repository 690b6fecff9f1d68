/**
 * The plan and the findings of a leave and of a rejoin, and the proofs that they were clean. It also decides from the
 * answers of the nodes whether a cluster serves data.
 */
@NullMarked
package io.quiesce.stacks.vxvm.plan;

import org.jspecify.annotations.NullMarked;
