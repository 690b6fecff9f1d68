/**
 * Tokens that programs send instead of a password. A token acts as its owner, with the groups that the owner has now.
 *
 * <ul>
 *   <li>Nobody gets a token for another person, not even an administrator: one person could then give both of two
 *       required approvals.
 *   <li>A secret has 256 random bits. So a fast hash is enough, and guessing needs no throttle.
 *   <li>Nothing is cached, so a revocation holds for the next request, on every engine.
 * </ul>
 */
@NullMarked
package io.quiesce.access.tokens;

import org.jspecify.annotations.NullMarked;
