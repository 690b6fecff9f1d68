/**
 * The commands that talk to a running server. They use only the routes that its OpenAPI description lists.
 *
 * <p>Nothing here decides for a person. An approval carries the hash of a plan that was printed, or a hash that the
 * user has given.
 */
@NullMarked
package io.quiesce.app.cli.client;

import org.jspecify.annotations.NullMarked;
