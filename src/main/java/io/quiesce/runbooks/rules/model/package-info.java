/** A deployment as the rules see it: parsed diagrams, forms and expressions, and the violations found in them. */
@NullMarked
package io.quiesce.runbooks.rules.model;

import org.jspecify.annotations.NullMarked;
