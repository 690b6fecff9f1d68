/** Reads RabbitMQ's state in each of its output formats, and decides how a broker may be started. */
@NullMarked
package io.quiesce.stacks.openvstorage.rabbitmq;

import org.jspecify.annotations.NullMarked;
