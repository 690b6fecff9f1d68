/** Shows edited runbooks and records their release, for both the pages and the API. */
@NullMarked
package io.quiesce.web.releasing;

import org.jspecify.annotations.NullMarked;
