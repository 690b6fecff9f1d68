/**
 * Fetches secrets from where the inventory names them, hands them to commands, and masks them in the results.
 *
 * <p>The package needs no Spring, so the command line uses it too.
 *
 * <ul>
 *   <li>A fetched value stays in memory, and is masked from then on.
 *   <li>No message holds a value, or the command that fetches one.
 *   <li>Masking protects against accidents. Whoever may deploy a runbook can read the secrets of its cluster.
 * </ul>
 */
@NullMarked
package io.quiesce.remote.secrets;

import org.jspecify.annotations.NullMarked;
