/** The navigation bar at the top of every page: ours, Camunda's and the lab's. */
@NullMarked
package io.quiesce.web.bar;

import org.jspecify.annotations.NullMarked;
