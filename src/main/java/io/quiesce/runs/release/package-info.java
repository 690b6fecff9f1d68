/** Shows edited runbooks and takes their release, alike for the pages and the API. */
@NullMarked
package io.quiesce.runs.release;

import org.jspecify.annotations.NullMarked;
