package io.quiesce.simulation;

/**
 * Something that is out of service: a stopped application, guest or daemon, a flag, a lost membership.
 *
 * @param node empty if it concerns the whole cluster
 * @param name a word that the product's sentence about it must contain, such as {@code ledger} or {@code noout}
 * @param isWorkload whether it is a stopped program, which a person or a patch can start behind the back of a run
 */
record Outage(String node, String name, boolean isWorkload) {

    /** The name of the outage that the hook before a reboot causes. */
    static final String DEPOOLED = "reboot.after";

    static Outage stopped(String node, String workload) {
        return new Outage(node, workload, true);
    }

    static Outage of(String node, String name) {
        return new Outage(node, name, false);
    }

    @Override
    public String toString() {
        return node.isEmpty() ? name : name + " on " + node;
    }
}
