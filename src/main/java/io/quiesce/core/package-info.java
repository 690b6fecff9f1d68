/** Values and small tools that every other folder may use. None of them runs a process of the engine. */
@NullMarked
package io.quiesce.core;

import org.jspecify.annotations.NullMarked;
