/**
 * Keeps the server's inventory in step with its file.
 *
 * <p>One rule protects runs: a locked cluster or site stays as it was when the lock was taken. The database holds that
 * inventory, so the rule also holds after a restart and on another engine.
 *
 * <p>The {@code Inventory} bean follows the file, so keep the bean and not its answers.
 */
@NullMarked
package io.quiesce.run.reload;

import org.jspecify.annotations.NullMarked;
