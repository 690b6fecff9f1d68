/** Assembles the server and the command line. Nothing depends on it. */
@NullMarked
package io.quiesce.app;

import org.jspecify.annotations.NullMarked;
