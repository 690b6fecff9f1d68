/** Shows edited runbooks and takes their release, alike for the pages and the API. */
@NullMarked
package io.quiesce.web.releasing;

import org.jspecify.annotations.NullMarked;
