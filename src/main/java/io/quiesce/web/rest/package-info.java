/**
 * The routes of {@code /api/v1} for clusters and runs. They call what the pages call, and convert the results to the
 * types of {@code io.quiesce.core.api}. So a page's JSON may change without breaking a user's program.
 */
@NullMarked
package io.quiesce.web.rest;

import org.jspecify.annotations.NullMarked;
