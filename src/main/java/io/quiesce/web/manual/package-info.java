/**
 * Shows the manual from the jar, so that it is at hand without a network.
 *
 * <p>The build copies the Markdown files with the layout of the source tree, and each request renders one of them.
 */
@NullMarked
package io.quiesce.web.manual;

import org.jspecify.annotations.NullMarked;
