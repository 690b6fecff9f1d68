/**
 * Checks passwords with an LDAP server, and periodically confirms its accounts. Idle without {@code quiesce.ldap.url}.
 */
@NullMarked
package io.quiesce.access.ldap;

import org.jspecify.annotations.NullMarked;
