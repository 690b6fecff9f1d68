/** What all waits share: progress, forecast, timeout, and the consent to force. */
@NullMarked
package io.quiesce.steps.drain;

import org.jspecify.annotations.NullMarked;
