/** The one exception that refuses a request, and its form in JSON. */
@NullMarked
package io.quiesce.core.refusal;

import org.jspecify.annotations.NullMarked;
