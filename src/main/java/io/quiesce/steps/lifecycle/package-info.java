/**
 * What every run has: its start and cluster lock, the guard of its approval, failures, notifications and the clean-up.
 */
@NullMarked
package io.quiesce.steps.lifecycle;

import org.jspecify.annotations.NullMarked;
