/** The stacks that are written in Java, one package for each. No other folder but {@code app} knows them. */
@NullMarked
package io.quiesce.stacks;

import org.jspecify.annotations.NullMarked;
