/**
 * Answers "May these nodes go now?" for every stack: from the probes of a stack in Java, from a stack's script
 * {@code may-stop}, or by the default for plain hosts.
 */
@NullMarked
package io.quiesce.steps.disruption;

import org.jspecify.annotations.NullMarked;
