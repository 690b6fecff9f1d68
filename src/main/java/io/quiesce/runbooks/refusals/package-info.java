/** Turns a refused request into an answer for whoever asked, and refuses text that the database could not hold. */
@NullMarked
package io.quiesce.runbooks.refusals;

import org.jspecify.annotations.NullMarked;
