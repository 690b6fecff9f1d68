/** Checks passwords with an LDAP server, and confirms its accounts again and again. Idle without {@code quiesce.ldap.url}. */
@NullMarked
package io.quiesce.access.ldap;

import org.jspecify.annotations.NullMarked;
