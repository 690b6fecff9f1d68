/** Lists, stops and starts virtual machines through libvirt. */
@NullMarked
package io.quiesce.stacks.openvstorage.vms;

import org.jspecify.annotations.NullMarked;
