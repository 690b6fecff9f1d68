/**
 * Seals the audit log and the records of ended runs in a signed hash chain, and verifies it in the database.
 *
 * <p>Whoever can write to the database must not be able to change a sealed entry unnoticed. So the keys, the list of
 * trusted keys and the hash of an engine's newest seal are files, and no verdict is stored.
 */
@NullMarked
package io.quiesce.record.seal;

import org.jspecify.annotations.NullMarked;
