/** Membership of a CVM cluster as its nodes report it: roles, GAB ports, fencing and resynchronisation. */
@NullMarked
package io.quiesce.stacks.vxvm.cluster;

import org.jspecify.annotations.NullMarked;
