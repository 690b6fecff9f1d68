package io.quiesce.run.lock;

/**
 * The identity of the machine that answered at a node's address.
 *
 * @param node the name in the inventory
 * @param id the machine's id; empty if it has none
 * @param name the machine's own host name; empty if it reported none
 */
public record NodeMachine(String node, String id, String name) {
    public NodeMachine {
        id = ColumnText.cut(id);
        name = ColumnText.cut(name);
    }
}
