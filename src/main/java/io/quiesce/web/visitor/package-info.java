/** The person behind a request, their rights, and the refusals that they may get. */
@NullMarked
package io.quiesce.web.visitor;

import org.jspecify.annotations.NullMarked;
