/** The release of edited runbooks: a second person vouches for the content before it reaches a cluster. */
@NullMarked
package io.quiesce.runbooks.release;

import org.jspecify.annotations.NullMarked;
