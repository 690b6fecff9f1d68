/**
 * Decides whether a cluster can spare nodes right now. It uses the probes of a stack written in Java, the stack's
 * {@code may-stop} script, or the default rule for plain hosts.
 */
@NullMarked
package io.quiesce.steps.disruption;

import org.jspecify.annotations.NullMarked;
