/** The one exception that refuses a request, and its form in JSON. */
@NullMarked
package io.quiesce.refusal;

import org.jspecify.annotations.NullMarked;
