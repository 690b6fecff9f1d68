/**
 * Directory accounts: people whom LDAP or OpenID Connect vouches for, mirrored as users of the engine.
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
