/** Lists, stops and starts virtual machines through libvirt. */
@NullMarked
package io.quiesce.openvstorage.vms;

import org.jspecify.annotations.NullMarked;
