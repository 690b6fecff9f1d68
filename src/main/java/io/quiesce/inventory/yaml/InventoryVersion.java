package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Inventory;

/**
 * The inventory file as it was at one time, without faults.
 *
 * @param id unique to this reading: the same text means something else once a file that it names has changed
 * @param inventory never changes
 */
public record InventoryVersion(String id, String text, Inventory inventory) {}
