package io.quiesce.run.lock;

/**
 * A machine as one probe saw it.
 *
 * @param bootId the kernel's id of the current boot; empty if the system has none
 */
public record SeenMachine(NodeMachine machine, String bootId) {

    public SeenMachine {
        bootId = ColumnText.cut(bootId);
    }

    public String node() {
        return machine.node();
    }
}
