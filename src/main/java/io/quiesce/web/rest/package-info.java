/**
 * The routes of {@code /api/v1} for clusters and runs. They call what the pages call, and convert the results to the
 * types of {@code io.quiesce.core.api}. The JSON of {@code /runs/RUN/live} must stay too: it is documented,
 * and sealed records contain it.
 */
@NullMarked
package io.quiesce.web.rest;

import org.jspecify.annotations.NullMarked;
