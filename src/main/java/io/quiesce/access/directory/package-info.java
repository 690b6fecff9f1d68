/**
 * Single sign-on: people whom LDAP or OpenID Connect vouches for, mirrored as users of the engine and confirmed
 * periodically.
 *
 * <p>Spring Security speaks OpenID Connect and validates the tokens. Its login filters are not used: they need the
 * provider at the start, and keep a session of their own.
 *
 * <ul>
 *   <li>The engine's memberships hold what the directory said last. They stay while it is down, so an approval in
 *       advance and a run in flight still work in a power cut. Only sessions and tokens lapse.
 *   <li>This package is active without any setting, so that accounts lapse when single sign-on is switched off.
 * </ul>
 */
@NullMarked
package io.quiesce.access.directory;

import org.jspecify.annotations.NullMarked;
