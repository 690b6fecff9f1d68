/** Probes one node: release, framework, services and mounts. It also starts a service. */
@NullMarked
package io.quiesce.stacks.openvstorage.node;

import org.jspecify.annotations.NullMarked;
