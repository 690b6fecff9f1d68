/**
 * Login by OpenID Connect: the authorization code flow with PKCE, and the later confirmation of each person by their
 * refresh token.
 *
 * <p>Spring Security speaks the protocol and validates the tokens. Its login filters are not used, since they need the
 * provider at the start and keep a session of their own, while ours belongs to Camunda's web applications.
 */
@NullMarked
package io.quiesce.access.oidc;

import org.jspecify.annotations.NullMarked;
