/**
 * The plan as an approver reads it, for all stacks. It is stored whole with the plan, and is read from there for every
 * page and form, because an editor controls process variables and forms.
 */
@NullMarked
package io.quiesce.runbooks.approval;

import org.jspecify.annotations.NullMarked;
