/**
 * The servlet filters and login pages that put {@code access} in front of our pages, Camunda's web applications and
 * REST.
 */
@NullMarked
package io.quiesce.access.http;

import org.jspecify.annotations.NullMarked;
