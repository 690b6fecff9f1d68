/**
 * Proves both sides of an SSH connection: the server by its host key, and Quiesce by a key file or an agent.
 *
 * <p>No message or log line holds a private key or a passphrase.
 */
@NullMarked
package io.quiesce.remote.ssh.auth;

import org.jspecify.annotations.NullMarked;
