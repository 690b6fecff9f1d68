/**
 * The commands that write and check an inventory without a server.
 *
 * <p>They reach hosts and BMCs only when asked to, and change nothing there. So they need no lock and no transcript.
 */
@NullMarked
package io.quiesce.app.cli.inventory;

import org.jspecify.annotations.NullMarked;
