/** Reads an inventory file. It collects every fault with its line and path, and then throws once. */
@NullMarked
package io.quiesce.inventory.yaml;

import org.jspecify.annotations.NullMarked;
