/** Makes the support bundle of a run from its record. It asks no host and sends nothing. */
@NullMarked
package io.quiesce.web.bundle;

import org.jspecify.annotations.NullMarked;
