/**
 * The paths and bodies of {@code /api/v1}. The server and the command line share them, so they need no Spring.
 *
 * <p>They are a promise to users' programs: add fields, but never rename or remove one. {@code openapi.json} is made
 * from them. A component that is not {@code @Nullable} is always present.
 */
@NullMarked
package io.quiesce.core.api;

import org.jspecify.annotations.NullMarked;
