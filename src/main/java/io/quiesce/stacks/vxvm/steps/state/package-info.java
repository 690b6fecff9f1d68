/** The records and settings that the steps of a leave and a rejoin share. The records' JSON is a stored format. */
@NullMarked
package io.quiesce.stacks.vxvm.steps.state;

import org.jspecify.annotations.NullMarked;
