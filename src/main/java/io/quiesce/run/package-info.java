/** A run: its cluster lock, its plan, the gate that its commands pass, and its steps in flight. */
@NullMarked
package io.quiesce.run;

import org.jspecify.annotations.NullMarked;
