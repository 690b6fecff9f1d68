/**
 * Probes one node: release, framework, services and mounts, and its members of Arakoon and RabbitMQ. It decides
 * whether Arakoon keeps its quorum without a node, and how a service or a broker may be started.
 */
@NullMarked
package io.quiesce.stacks.openvstorage.node;

import org.jspecify.annotations.NullMarked;
