/** The person behind a request, their rights, and the refusals that they may get. */
@NullMarked
package io.quiesce.runs.visitor;

import org.jspecify.annotations.NullMarked;
