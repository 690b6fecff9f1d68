/** The steps that stop and start the applications of the inventory. */
@NullMarked
package io.quiesce.steps.applications;

import org.jspecify.annotations.NullMarked;
