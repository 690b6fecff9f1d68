/** The plan and the findings of a leave and of a rejoin, and the proofs that they were clean. */
@NullMarked
package io.quiesce.stacks.vxvm.plan;

import org.jspecify.annotations.NullMarked;
