/** The steps that switch nodes on, start RabbitMQ, and compare the result with the state before. */
@NullMarked
package io.quiesce.stacks.openvstorage.steps.restart;

import org.jspecify.annotations.NullMarked;
